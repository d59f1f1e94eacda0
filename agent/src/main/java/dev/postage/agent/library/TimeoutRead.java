package dev.postage.agent.library;

/**
 * A place where a test framework reads the length of a timeout.
 *
 * @param readers the classes that read it
 * @param member the name of an instance field or a method without parameters, of type {@code long}
 */
record TimeoutRead(ClassPattern readers, String member) {}
