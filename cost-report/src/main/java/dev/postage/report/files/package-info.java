/**
 * Reads and writes the files that users name, and creates private and locked folders. It also has the text helpers that several
 * layers need.
 */
package dev.postage.report.files;
