/**
 * {@code postage upgrade}: compares two releases of a library or two commits of a project, and searches a range of releases
 * for the one that changed the cost. Both sides are measured afresh.
 */
package dev.postage.report.cli.upgrade;
