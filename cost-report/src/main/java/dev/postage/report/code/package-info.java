/**
 * The code that a suite of tests ran, as digests that a baseline can keep, and what has changed in it since.
 *
 * <p>May import: {@code runs} and ASM.
 */
package dev.postage.report.code;
