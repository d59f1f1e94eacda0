/**
 * Keeps the books of a check, so that nothing passes unseen. All counted work is in a row, in startup or in the remainder, and all
 * three are compared. Each row is either checked or has a reason why not, and so has each changed method.
 */
package dev.postage.report.verdict.account;
