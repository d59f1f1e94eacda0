package dev.postage.agent.library;

import java.util.List;

/** Listeners of MicroProfile Reactive Messaging, as used by Quarkus. */
final class MicroProfile implements Library {

    @Override
    public String name() {
        return "MicroProfile";
    }

    @Override
    public List<String> listenerAnnotations() {
        return List.of("Lorg/eclipse/microprofile/reactive/messaging/Incoming;");
    }
}
