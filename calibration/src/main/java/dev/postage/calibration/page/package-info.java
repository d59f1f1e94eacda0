/** The generated parts of the results page, and its picture. Uses {@code data} and {@code fit}. */
package dev.postage.calibration.page;
