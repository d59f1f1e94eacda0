/**
 * Everything that Postage knows about earlier versions of its baseline and call tree files. Their lines are converted
 * into lines of the current version, so there is only one reader for each kind of file. What an old version meant
 * without saying so, such as its default limits, is frozen here.
 */
package dev.postage.report.baseline.legacy;
