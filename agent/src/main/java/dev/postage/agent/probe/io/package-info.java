/** Counts socket and file I/O where it leaves the JVM. */
package dev.postage.agent.probe.io;
