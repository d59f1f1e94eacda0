/**
 * The code that a suite of tests ran, as digests that a baseline can keep, and what has changed in it since.
 */
package dev.postage.report.cost.code;
