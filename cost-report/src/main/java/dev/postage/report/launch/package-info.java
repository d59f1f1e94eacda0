/**
 * Describes programs, scenarios and JVMs, and starts them under a {@code Cleanup} that ends them with the command. Most
 * of these types are part of the engine's public API.
 */
package dev.postage.report.launch;
