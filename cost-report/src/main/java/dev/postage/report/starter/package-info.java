/** Measures a program and writes its first {@code postage.yaml}. */
package dev.postage.report.starter;
