/** The command line of the calibration. It connects the other packages. */
package dev.postage.calibration;
