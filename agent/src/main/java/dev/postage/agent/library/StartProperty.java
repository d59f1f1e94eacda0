package dev.postage.agent.library;

/**
 * A system property that measured JVMs are started with.
 *
 * @param name the property's name
 * @param value its value; baselines record JVM flags, so it must not change
 * @param reason why counts would vary without it
 */
public record StartProperty(String name, String value, String reason) {}
