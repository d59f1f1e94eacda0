/**
 * Facts about this JVM that the counts depend on or are checked against, and the lock on its counts file.
 */
package dev.postage.agent.collect.process;
