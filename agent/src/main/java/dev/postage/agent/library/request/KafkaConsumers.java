package dev.postage.agent.library.request;

import java.util.List;

/**
 * A plain Kafka consumer has no handler method. But loops and lambdas alike cast each record as they take it from a batch, so its
 * handling begins there. It lasts until the loop advances or the method ends. A second pass over the batch adds to the same messages.
 */
final class KafkaConsumers implements Framework {

    /** These only pass records on, to listeners that have rows of their own. */
    private static final String[] FRAMEWORKS = {
        "org/apache/kafka/",
        "kafka/",
        "org/springframework/",
        "io/smallrye/",
        "io/quarkus/",
        "io/vertx/",
        "io/opentelemetry/",
        "reactor/"
    };

    @Override
    public String name() {
        return "Kafka";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(new Handles());
    }

    private static final class Handles extends Hook {
        Handles() {
            super("*", "", Role.MESSAGES);
        }

        @Override
        public boolean appliesTo(String className, String superName) {
            for (String prefix : FRAMEWORKS) {
                if (className.startsWith(prefix)) {
                    return false;
                }
            }
            return !Hooks.isJdk(className);
        }

        @Override
        public void enter(Call call) {
            if (!call.current().isFinished()) {
                // a listener or an endpoint is going through a batch
                return;
            }
            Request earlier = call.ownerOf(call.argument(0));
            if (earlier != Request.NONE) {
                call.resume(earlier);
                return;
            }
            Request message = call.begin(Request.Kind.LISTENER);
            message.route("Kafka " + Members.field(call.argument(0), "topic"), Request.SERVER);
            message.own(call.argument(0));
        }

        @Override
        public void exit(Call call) {
            if (call.threw()) {
                call.entered().fail();
            }
            call.entered().finish();
        }
    }
}
