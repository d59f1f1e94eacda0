package dev.postage.agent.library.request;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The batch listeners of Spring Kafka and Spring AMQP, and the batch functions of Spring Cloud Stream. The sizes of batches depend on
 * timing, so a batch counts as its messages, and its row leaves out what the framework does once per batch. A batch may mix topics or
 * queues, so it is named after all that its container listens to.
 */
final class SpringBatches implements Framework {

    private static final String CLOUD_FUNCTION =
            "org/springframework/cloud/function/context/catalog/SimpleFunctionRegistry$FunctionInvocationWrapper";

    @Override
    public String name() {
        return "Spring's batch listeners";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(
                new FromKafka().required(),
                new FromRabbit().required(),
                new InFunction("invokeConsumer").required(),
                new InFunction("invokeFunction").required());
    }

    private static void deliver(Call call, Object listener, Delivery batch) {
        call.announce(batch);
        if (batch.row() != null && !feedsFunction(listener)) {
            call.begin(Request.Kind.LISTENER);
        }
    }

    /** Whether the listener belongs to an adapter of Spring Integration whose channel leads straight to a function. */
    private static boolean feedsFunction(Object listener) {
        Object handler = optional(listener, "this$0", "outputChannel", "dispatcher", "theOneHandler");
        return handler != null && handler.getClass().getName().startsWith("org.springframework.cloud.stream.function.");
    }

    /** Follows a chain of fields, and returns null if one is missing. */
    private static Object optional(Object receiver, String... names) {
        Object value = receiver;
        for (String name : names) {
            value = Members.hasField(value, name) ? Members.field(value, name) : null;
        }
        return value;
    }

    private abstract static class Begins extends Hook {
        Begins(String owner, String method) {
            super(owner, method);
        }

        @Override
        public final void exit(Call call) {
            call.finishEntered();
        }
    }

    private static final class FromKafka extends Begins {
        FromKafka() {
            super(
                    "org/springframework/kafka/listener/KafkaMessageListenerContainer$ListenerConsumer",
                    "doInvokeBatchOnMessage");
        }

        @Override
        public void enter(Call call) {
            Object listener = Members.field(call.self(), "batchListener");
            while (listener.getClass().getName().startsWith("org.springframework.kafka.")
                    && optional(listener, "delegate") != null) {
                listener = Members.field(listener, "delegate");
            }
            // there is no list if the listener takes the whole result of the poll
            int size = call.argument(1) instanceof List<?> records
                    ? records.size()
                    : (Integer) Members.call(call.argument(0), "count");
            // such an adapter calls the annotated method once for each record
            if (size > 0 && optional(listener, "batchToRecordAdapter") == null) {
                boolean annotated = optional(listener, "handlerMethod") != null;
                String row = annotated ? null : "Kafka " + topics(Members.field(call.self(), "containerProperties"));
                deliver(call, listener, new Delivery(call.argument(0), size, row));
            }
        }

        private static String topics(Object properties) {
            Set<String> topics = new TreeSet<>();
            if (Members.field(properties, "topics") instanceof String[] names) {
                topics.addAll(List.of(names));
            } else if (Members.field(properties, "topicPartitions") instanceof Object[] partitions) {
                for (Object partition : partitions) {
                    topics.add((String) Members.call(partition, "getTopic"));
                }
            } else {
                topics.add(String.valueOf(Members.field(properties, "topicPattern")));
            }
            return String.join(",", topics);
        }
    }

    private static final class FromRabbit extends Begins {
        FromRabbit() {
            super(RabbitConsumers.CONTAINER, "actualInvokeListener");
        }

        @Override
        public void enter(Call call) {
            if (call.argument(1) instanceof List<?> batch) {
                Object listener = Members.field(call.self(), "messageListener");
                String row = Members.hasField(listener, "handlerAdapter") ? null : "RabbitMQ " + queues(call.self());
                deliver(call, listener, new Delivery(batch, batch.size(), row));
            }
        }

        private static String queues(Object container) {
            Set<String> queues = new TreeSet<>();
            for (String queue : (String[]) Members.call(container, "getQueueNames")) {
                queues.add(Destinations.rabbitQueue(queue));
            }
            return String.join(",", queues);
        }
    }

    private static final class InFunction extends Begins {
        InFunction(String method) {
            super(CLOUD_FUNCTION, method);
        }

        @Override
        public void enter(Call call) {
            Delivery batch = call.announced();
            if (batch != null && batch.row() != null && call.current() == Request.NONE) {
                call.begin(Request.Kind.LISTENER);
            }
        }
    }
}
