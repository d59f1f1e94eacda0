package dev.postage.agent.library.request;

import dev.postage.agent.library.Libraries;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import net.bytebuddy.jar.asm.Opcodes;

/** Scheduled jobs and listeners, whose rows are named after their methods. */
final class AnnotatedMethods implements Framework {

    private static final List<String> SCHEDULED = List.of(
            "Lorg/springframework/scheduling/annotation/Scheduled;",
            "Lorg/springframework/scheduling/annotation/Schedules;",
            "Lio/quarkus/scheduler/Scheduled;",
            "Lio/micronaut/scheduling/annotation/Scheduled;",
            "Ljakarta/ejb/Schedule;");

    /** The methods of a class that is a listener as a whole, and those with a repeated annotation. They are never delivery points. */
    private static final List<String> HANDLERS = List.of(
            "Lorg/springframework/amqp/rabbit/annotation/RabbitHandler;",
            "Lorg/springframework/amqp/rabbit/annotation/RabbitListeners;",
            "Lorg/springframework/jms/annotation/JmsListeners;",
            "Lorg/springframework/kafka/annotation/KafkaHandler;",
            "Lorg/springframework/kafka/annotation/KafkaListeners;");

    private final boolean withListeners;

    AnnotatedMethods(boolean withListeners) {
        this.withListeners = withListeners;
    }

    @Override
    public String name() {
        return "scheduled jobs and listeners";
    }

    @Override
    public List<Hook> hooks() {
        return List.of(new Annotated(Request.Kind.JOB), new Annotated(Request.Kind.LISTENER));
    }

    private final class Annotated extends Hook {

        private final Request.Kind kind;

        Annotated(Request.Kind kind) {
            super("*", "");
            this.kind = kind;
        }

        @Override
        public boolean appliesTo(String className, String superName) {
            return !Hooks.isJdk(className);
        }

        @Override
        public boolean matches(int access, String name, String descriptor, Set<String> annotations) {
            if (annotations.isEmpty() || (access & Opcodes.ACC_BRIDGE) != 0) {
                return false;
            }
            if (kind == Request.Kind.JOB) {
                return !Collections.disjoint(annotations, SCHEDULED);
            }
            return Libraries.isListener(annotations) ? withListeners : !Collections.disjoint(annotations, HANDLERS);
        }

        @Override
        public void enter(Call call) {
            if (call.current() == Request.NONE) {
                call.begin(kind).route(call.method(), Request.ROUTER);
            }
        }

        @Override
        public void exit(Call call) {
            call.finishEntered();
        }
    }
}
