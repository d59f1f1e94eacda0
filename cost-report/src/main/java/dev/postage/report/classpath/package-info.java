/** Reads the class files on a program's class path without loading them. */
package dev.postage.report.classpath;
