package dev.postage.junit;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/**
 * In the measured JVM, runs the selected invocation of a test once for each message, and skips all others. Not thread-safe, because
 * parallel execution is off there.
 */
final class MessageLoop {
    /** The reason given for skipping an invocation that is not the selected one. */
    static final String NOT_SELECTED = "other arguments than those that are measured";

    private final long count;
    private final InvocationSelector selection = InvocationSelector.readFrom(System.getProperties());
    private boolean started;

    /** Whether the invocation that JUnit is running comes from {@link #invocations}, and not from another template. */
    private boolean providing;

    private MessageLoop(long count) {
        this.count = count;
    }

    /** Empty unless this is the measured JVM. */
    static Optional<MessageLoop> of(ExtensionContext context) {
        return Optional.ofNullable(Long.getLong(MeasuredTest.MESSAGES))
                .map(count -> context.getRoot()
                        .getStore(Namespace.create(MessageLoop.class))
                        .getOrComputeIfAbsent(MessageLoop.class, key -> new MessageLoop(count), MessageLoop.class));
    }

    /** Decides on the test method as a whole, and then on each of its invocations. */
    ConditionEvaluationResult select(ExtensionContext context) {
        boolean isInvocation =
                context.getParent().flatMap(ExtensionContext::getTestMethod).isPresent();
        boolean selected = isInvocation ? providing : !started && isSelected(context);
        return selected
                ? ConditionEvaluationResult.enabled("measured")
                : ConditionEvaluationResult.disabled(NOT_SELECTED);
    }

    /** One invocation for each message, created as JUnit asks for it; ends early after a failure. */
    Stream<TestTemplateInvocationContext> invocations(ExtensionContext template) {
        started = true;
        providing = true;
        return LongStream.range(0, count)
                .takeWhile(message -> System.getProperty(MeasuredTest.STOP) == null)
                .mapToObj(message -> next(template).orElseThrow())
                .onClose(() -> providing = false);
    }

    private boolean isSelected(ExtensionContext template) {
        List<Invocation> enclosing = Invocation.around(template);
        return IntStream.range(0, enclosing.size()).allMatch(depth -> selection.accepts(depth, enclosing.get(depth)))
                && next(template).isPresent();
    }

    /** A test may consume or close its arguments, so each message gets its own. */
    private Optional<TestTemplateInvocationContext> next(ExtensionContext template) {
        if (!TestTemplates.isParameterized(template.getRequiredTestMethod())) {
            return Optional.of(new Message());
        }
        int depth = Invocation.around(template).size();
        AtomicInteger positions = new AtomicInteger();
        try (Stream<TestTemplateInvocationContext> all = TestTemplates.invocations(template)) {
            return all.filter(candidate -> {
                        int position = positions.incrementAndGet();
                        return selection.accepts(
                                depth, Invocation.of(position, candidate.getDisplayName(position), template));
                    })
                    .findFirst();
        }
    }

    /** One run of a test that has no other template. */
    record Message() implements TestTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocationIndex) {
            return "message " + invocationIndex;
        }
    }
}
