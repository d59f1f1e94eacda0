package dev.postage.agent.library.request;

import java.util.List;
import java.util.Set;

/**
 * The listeners of JMS, named by destination. Every provider and container ends up calling {@code onMessage}, so that method is watched
 * in all classes, including those that the JVM generates for lambdas and method references.
 */
final class JmsListeners implements Framework {

    private static final String SPRING = "org/springframework/jms/listener/";
    private static final String ANNOTATED = SPRING + "adapter/MessagingMessageListenerAdapter";
    private static final String TEMPORARY = "(temporary)";
    private static final String UNKNOWN = "(no destination)";

    /**
     * The descriptors of the listener methods of {@code MessageListener} and of Spring's
     * {@code SessionAwareMessageListener}.
     */
    private static final List<String> DESCRIPTORS = List.of(
            "(Ljakarta/jms/Message;)V",
            "(Ljakarta/jms/Message;Ljakarta/jms/Session;)V",
            "(Ljavax/jms/Message;)V",
            "(Ljavax/jms/Message;Ljavax/jms/Session;)V");

    @Override
    public String name() {
        return "JMS";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(new Receives(), new PassesToAnnotated().required());
    }

    private static String destinationOf(Object message) {
        Object destination = Members.call(message, "getJMSDestination");
        if (destination == null) {
            return UNKNOWN;
        } else if (is(destination.getClass(), ".jms.TemporaryQueue")
                || is(destination.getClass(), ".jms.TemporaryTopic")) {
            return TEMPORARY;
        }
        Object name = is(destination.getClass(), ".jms.Queue") ? Members.call(destination, "getQueueName") : null;
        if (name == null && is(destination.getClass(), ".jms.Topic")) {
            name = Members.call(destination, "getTopicName");
        }
        String stable = name instanceof String text ? Destinations.stable(text) : UNKNOWN;
        // in a message from Artemis, a temporary destination looks like any other, except for its name
        return stable.equals("*") ? TEMPORARY : stable;
    }

    /** Whether the type or one of its supertypes has a name that ends like this. */
    private static boolean is(Class<?> type, String ending) {
        if (type == null) {
            return false;
        }
        for (Class<?> implemented : type.getInterfaces()) {
            if (is(implemented, ending)) {
                return true;
            }
        }
        return type.getName().endsWith(ending) || is(type.getSuperclass(), ending);
    }

    private static final class Receives extends Hook {
        Receives() {
            super("*", "onMessage");
        }

        @Override
        public boolean appliesTo(String className, String superName) {
            // this container passes messages on, to listeners of any kind
            return !Hooks.isJdk(className)
                    && !className.startsWith(SPRING + "SimpleMessageListenerContainer")
                    && !className.equals(ANNOTATED);
        }

        /** Bridges match too, because a {@code SessionAwareMessageListener<TextMessage>} has no other method with such a descriptor. */
        @Override
        public boolean matches(int access, String name, String descriptor, Set<String> annotations) {
            return name.equals(method) && DESCRIPTORS.contains(descriptor);
        }

        /** A test or endpoint that calls a listener itself keeps that work, and its message, which may be a mock, is left alone. */
        @Override
        public void enter(Call call) {
            Object message = call.argument(0);
            if (message == null || call.isDirect() || call.announced() != null) {
                return;
            }
            Request earlier = call.ownerOf(message);
            if (earlier == Request.NONE) {
                // read now, because forwarding a message changes its destination
                Row row = new Row("JMS " + destinationOf(message), call);
                call.begin(Request.Kind.LISTENER).own(message);
                call.entered().attach(row);
            } else if (earlier != call.current()) {
                call.resume(earlier);
            }
        }

        @Override
        public void exit(Call call) {
            if (call.entered().attachment() instanceof Row row && row.begunIn() == call) {
                call.entered().route(row.name(), Request.SERVER);
                call.finishEntered();
            }
        }
    }

    /** A {@code @JmsListener} method has its own row. So a wrapper that has begun a request on the way here gets none. */
    private static final class PassesToAnnotated extends Hook {
        PassesToAnnotated() {
            super(ANNOTATED, "onMessage");
        }

        @Override
        public void enter(Call call) {
            if (call.current().attachment() instanceof Row && call.ownerOf(call.argument(0)) == call.current()) {
                call.current().finish();
                call.detach();
            }
            call.announce(new Delivery(call.argument(0), 1, null));
        }
    }

    /** The name that a request gets when the call that has begun it returns. */
    private record Row(String name, Call begunIn) {}
}
