package dev.postage.agent.sites;

/**
 * A counted method.
 *
 * @param name method name
 * @param descriptor JVM method descriptor
 * @param slot where its instructions are counted in the page of its class
 * @param mix the bits of its instruction mix
 */
public record MethodSite(String name, String descriptor, int slot, long mix) {}
