/** Keeps patched and instrumented classes between commands, so that measured JVMs start faster. */
package dev.postage.report.classcache;
