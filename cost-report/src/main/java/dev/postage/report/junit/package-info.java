/**
 * The baselines of tests with {@code @MessageCost}: one file for each class, whose entries follow renamed tests and hold under any
 * launcher. Nothing here starts a process or prints.
 *
 * <p>May import: {@code report.baseline}, {@code report.cost}, {@code report.runs}.
 */
package dev.postage.report.junit;
