/** Accepts the intended costs that commit messages declare. */
package dev.postage.report.verdict.accept;
