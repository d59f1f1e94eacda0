/**
 * Compares what a message costs with two releases of a library, or at two commits of a project, and searches a range of
 * releases for the one that changed it. Both sides are measured afresh, and nothing here prints.
 */
package dev.postage.report.upgrade;
