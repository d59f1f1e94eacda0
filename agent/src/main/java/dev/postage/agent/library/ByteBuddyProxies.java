package dev.postage.agent.library;

import java.util.List;

/** Subclasses that Byte Buddy generates under its default names. */
final class ByteBuddyProxies implements Library {

    @Override
    public String name() {
        return "Byte Buddy";
    }

    @Override
    public List<ClassPattern> proxyClasses() {
        return List.of(new ClassPattern("*$ByteBuddy$*"));
    }
}
