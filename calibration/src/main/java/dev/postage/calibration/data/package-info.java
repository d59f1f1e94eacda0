/** The measured times and the counts, as tab-separated files. Uses only the JDK. */
package dev.postage.calibration.data;
