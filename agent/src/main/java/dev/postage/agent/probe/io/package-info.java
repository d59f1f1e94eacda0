/** Counts socket and file I/O where it leaves the JVM, and the calls of HTTP clients. */
package dev.postage.agent.probe.io;
