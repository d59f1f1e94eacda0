/** Fits prices to observations. Uses Hipparchus, {@code data} and the kinds of work. */
package dev.postage.calibration.fit;
