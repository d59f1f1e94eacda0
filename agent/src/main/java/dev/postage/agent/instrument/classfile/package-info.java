/**
 * Reads and describes class files. Nothing here knows about counting.
 */
package dev.postage.agent.instrument.classfile;
