package dev.postage.agent.library.request;

import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/** The consumers of RabbitMQ's Java client, named by queue. A delivery does not name its queue, so that is noted on subscribing. */
final class RabbitConsumers implements Framework {

    static final String CONTAINER = "org/springframework/amqp/rabbit/listener/AbstractMessageListenerContainer";

    private static final String CLIENT = "com/rabbitmq/client/impl/";

    /** The names of rows, by channel and consumer tag. A channel holds on to a tag until its consumer is cancelled. */
    private final Map<Object, Map<Object, String>> rows = new WeakHashMap<>();

    @Override
    public String name() {
        return "RabbitMQ";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(
                new Subscribes(),
                new Delivers(),
                new Fails().required(),
                new InContainer().required(),
                new Hook(CLIENT + "AMQConnection$MainLoop", "run", Hook.Role.EVENT_LOOP));
    }

    private static String rowName(String queue) {
        return "RabbitMQ " + Destinations.rabbitQueue(queue);
    }

    private synchronized void subscribe(Object dispatcher, Object tag, String row) {
        rows.putIfAbsent(dispatcher, new WeakHashMap<>());
        // an equal tag of a cancelled consumer would otherwise remain the key
        rows.get(dispatcher).remove(tag);
        rows.get(dispatcher).put(tag, row);
    }

    private synchronized String rowOf(Object dispatcher, Object tag) {
        Map<Object, String> ofChannel = rows.get(dispatcher);
        return ofChannel == null ? null : ofChannel.get(tag);
    }

    /** Unlike the end of {@code basicConsume}, this is sure to precede the first delivery. */
    private final class Subscribes extends Hook {
        Subscribes() {
            super(CLIENT + "ChannelN$*", "transformReply(Lcom/rabbitmq/client/impl/AMQCommand;)Ljava/lang/String;");
        }

        @Override
        public void exit(Call call) {
            Object consumer = Members.field(call.self(), "val$callback");
            Object handler = Members.hasField(consumer, "val$deliverCallback")
                    ? Members.field(consumer, "val$deliverCallback")
                    : consumer;
            if (!call.threw()
                    && handler != null
                    && !MessageRelays.contains(handler.getClass().getName().replace('.', '/'))) {
                String queue = (String) Members.field(call.self(), "request", "queue");
                subscribe(Members.field(call.self(), "this$0", "dispatcher"), call.result(), rowName(queue));
            }
        }
    }

    private final class Delivers extends Hook {
        Delivers() {
            super(CLIENT + "ConsumerDispatcher$*", "run");
        }

        @Override
        public void enter(Call call) {
            Object task = call.self();
            String row = Members.hasField(task, "val$envelope")
                    ? rowOf(Members.field(task, "this$0"), Members.field(task, "val$consumerTag"))
                    : null;
            if (row != null) {
                call.begin(Request.Kind.LISTENER).route(row, Request.SERVER);
                call.entered().attach(RabbitConsumers.this);
            }
        }

        @Override
        public void exit(Call call) {
            call.entered().finish();
        }
    }

    /** A container of Spring AMQP passes a message to its listener. Annotated methods have rows of their own. */
    private static final class InContainer extends Hook {
        InContainer() {
            super(CONTAINER, "actualInvokeListener");
        }

        @Override
        public void enter(Call call) {
            Object message = call.argument(1);
            // batches are left to SpringBatches
            if (!(message instanceof List)
                    && !Members.hasField(Members.field(call.self(), "messageListener"), "handlerAdapter")
                    && Members.field(message, "messageProperties", "consumerQueue") instanceof String queue) {
                call.begin(Request.Kind.LISTENER).route(rowName(queue), Request.SERVER);
            }
        }

        @Override
        public void exit(Call call) {
            call.finishEntered();
        }
    }

    /** The client only asks for its exception handler after something has thrown. */
    private static final class Fails extends Hook {
        Fails() {
            super(CLIENT + "AMQConnection", "getExceptionHandler");
        }

        @Override
        public void enter(Call call) {
            if (call.current().attachment() instanceof RabbitConsumers) {
                call.current().fail();
            }
        }
    }
}
