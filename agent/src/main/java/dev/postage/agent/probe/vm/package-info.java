/** Counts work that the JVM does in native code: native calls, copying and stack traces. */
package dev.postage.agent.probe.vm;
