/**
 * The parts of the agent that run alongside the program: the transformers that instrument each new class, the callbacks
 * of the boot classes, and the shutdown hook.
 */
package dev.postage.agent.runtime;
