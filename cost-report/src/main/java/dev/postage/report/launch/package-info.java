/**
 * Describes programs, scenarios, brokers and JVMs, starts them under a {@code Cleanup} that ends them with the command, and
 * explains why they failed.
 */
package dev.postage.report.launch;
