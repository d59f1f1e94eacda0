package dev.postage.agent.library.request;

import java.util.List;

/**
 * A plain Kafka consumer has no handler method. But loops and lambdas alike cast each record as they take it from a batch, so its
 * handling begins there. It lasts until the loop advances or the method ends. A second pass over the batch adds to the same messages.
 */
final class KafkaConsumers implements Framework {

    /** The request of the first record. It owns the requests of all records, which marks them without keeping them alive. */
    private volatile Request first;

    @Override
    public String name() {
        return "Kafka";
    }

    @Override
    public List<Hook> hooks() {
        return Hook.allRequired(new Polls("KafkaConsumer"), new Polls("KafkaShareConsumer"), new Handles());
    }

    private void markAsRecord(Request message) {
        if (first == null) {
            first = message;
        }
        first.own(message);
    }

    /** A coroutine or a chain of callbacks continues to consume in a task that the previous record has handed over. */
    private static boolean continuesRecord(Call call) {
        return call.ownerOf(call.current()) != Request.NONE;
    }

    /** Notes that a request has become a consumer, as when an endpoint starts one on an executor. */
    private static final class Polls extends Hook {
        Polls(String consumer) {
            super("org/apache/kafka/clients/consumer/".concat(consumer), "poll");
        }

        @Override
        public void enter(Call call) {
            if (continuesRecord(call)) {
                call.detach();
            } else {
                call.current().own(Thread.currentThread());
            }
        }
    }

    private final class Handles extends Hook {
        Handles() {
            super("*", "", Role.MESSAGES);
        }

        @Override
        public boolean appliesTo(String className, String superName) {
            boolean inRoute = className.contains("org/apache/camel/");
            return !Hooks.isJdk(className) && !MessageRelays.contains(className) && !inRoute;
        }

        @Override
        public void enter(Call call) {
            Request earlier = call.ownerOf(call.argument(0));
            if (earlier != Request.NONE) {
                call.resume(earlier == call.current() ? Request.NONE : earlier);
            } else if (isConsumer(call)) {
                Request message = call.begin(Request.Kind.LISTENER);
                message.route("Kafka " + Members.field(call.argument(0), "topic"), Request.SERVER);
                message.own(call.argument(0));
                markAsRecord(message);
            }
        }

        /** A batch that a listener, job or endpoint goes through is part of its work. An interceptor sees the records of listeners too. */
        private boolean isConsumer(Call call) {
            Request current = call.current();
            boolean free = current == Request.NONE
                    || continuesRecord(call)
                    || (current.isFinished() && call.ownerOf(Thread.currentThread()) == current);
            boolean intercepts =
                    call.method().endsWith(".onConsume") || call.method().endsWith(".intercept");
            return free && !intercepts && call.announced() == null;
        }

        @Override
        public void exit(Call call) {
            call.finishEntered();
        }
    }
}
