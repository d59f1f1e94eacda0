/**
 * What runs beside the program: the transformers that instrument each new class, the callbacks of the boot classes, and the
 * shutdown hook.
 */
package dev.postage.agent.runtime;
