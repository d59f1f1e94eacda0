/** The groups of options that several commands share, and their converters. */
package dev.postage.report.cli.options;
