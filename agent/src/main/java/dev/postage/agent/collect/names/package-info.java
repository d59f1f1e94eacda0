/**
 * Turns the slots of a snapshot into the methods, types, metrics and call paths of the counts file.
 */
package dev.postage.agent.collect.names;
