/** The costs of a test suite: those of each test, endpoint and listener, and the work outside them. */
package dev.postage.report.cost.suite;
