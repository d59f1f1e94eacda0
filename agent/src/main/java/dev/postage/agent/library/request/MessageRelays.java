package dev.postage.agent.library.request;

/** The classes that only trace messages or pass them on, to listeners that have rows of their own. */
final class MessageRelays {

    private static final String[] PACKAGES = {
        "brave/",
        "datadog/",
        "io/micrometer/",
        "io/opentelemetry/",
        "io/quarkus/",
        "io/smallrye/",
        "io/vertx/",
        "org/apache/kafka/",
        "org/springframework/",
        "reactor/"
    };

    /** Parts of the names of classes that Spring and Quarkus generate in a listener's package. */
    private static final String[] GENERATED = {"CGLIB$$", "_SmallRyeMessagingInvoker_", "_Subclass$$"};

    /** Spring Integration's adapter is itself the listener: the flow after it has no row of its own. */
    private static final String ADAPTER =
            "org/springframework/integration/kafka/inbound/KafkaMessageDrivenChannelAdapter$";

    private MessageRelays() {}

    /** @param className an internal name */
    static boolean contains(String className) {
        for (String prefix : PACKAGES) {
            if (className.startsWith(prefix)) {
                return !className.startsWith(ADAPTER);
            }
        }
        for (String part : GENERATED) {
            if (className.contains(part)) {
                return true;
            }
        }
        // by the end of its package, because the client may have been relocated
        return className.contains("/rabbitmq/client/RpcClient");
    }
}
