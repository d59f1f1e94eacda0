/**
 * The engine: runs scenarios, subtracts their runs and has the costs judged. {@code Engine} is the entry point, and a
 * {@code RunStrategy} decides which JVM runs next. Nothing here reads options or prints.
 */
package dev.postage.report.measure;
