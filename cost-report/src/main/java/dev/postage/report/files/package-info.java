/** Reads and writes the files that users name, and creates private and locked folders. */
package dev.postage.report.files;
