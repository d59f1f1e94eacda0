/** Fits prices to observations. Uses Hipparchus and {@code data}. */
package dev.postage.calibration.fit;
