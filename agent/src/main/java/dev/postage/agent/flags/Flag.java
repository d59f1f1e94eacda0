package dev.postage.agent.flags;

/**
 * One argument on a measured JVM's command line.
 *
 * @param word the argument
 * @param reason why counts would vary, or files be left behind, without it
 */
public record Flag(String word, String reason) {}
