package dev.postage.agent.metrics;

import dev.postage.agent.instrument.metric.ExtraMetric;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.library.Libraries;
import java.util.Optional;

/**
 * The metric {@code calls(package.Class#method)}: how often a method, or any implementation or override of it, is entered.
 *
 * <p>A class file does not show whether a method implements the named one: a subclass may add the interface later. So every method
 * with the right name is instrumented ({@link CallsEmitter}), and the receiver decides at run time ({@link ImplementationMatcher}).
 * At exit, {@link CallsCheck} makes sure that the method exists and that nothing escaped the count.
 *
 * <p>A method and its first call to {@code super} or to an overload are one call. So are a bridge method, a method
 * reference or a JDK, Spring AOP or Mockito proxy and its target, and a Kotlin {@code suspend} function however often
 * it resumes. Recursive calls, also through overloads, hand-written decorators and the proxies of Quarkus, Micronaut
 * and Weld count separately.
 */
final class CallsMetric implements ExtraMetric {
    private final String label;
    private final int metric;
    private final NamedMethod named;
    private final MethodIndex index = new MethodIndex();

    /** The method's name up to its first character that a class file encodes in several bytes. */
    private final char[] asciiPrefix;

    /** Kept because a generated class has no class file to read at exit. */
    private volatile Optional<ClassOutline> namedClass = Optional.empty();

    /** @throws IllegalArgumentException if the label is malformed */
    CallsMetric(String label, int metric) {
        this.label = label;
        this.metric = metric;
        this.named = NamedMethod.parse(label);
        int length = 0;
        while (length < named.name().length() && named.name().charAt(length) < 0x80) {
            length++;
        }
        this.asciiPrefix = named.name().substring(0, length).toCharArray();
    }

    @Override
    public String label() {
        return label;
    }

    @Override
    public Optional<MetricEmitter> emitterFor(String className, byte[] classFile) {
        boolean isNamedClass = named.isClass(className);
        if (!isNamedClass && named.isInitialiser()) {
            return Optional.empty();
        }
        if (Libraries.INLINE_MOCKS.isInterceptor(className)) {
            return Optional.of(new InlineMockEmitter(metric));
        }
        if (!isNamedClass && !mentionsMethod(classFile)) {
            return Optional.empty();
        }
        ClassOutline outline = ClassOutline.read(classFile, named.name());
        if (isNamedClass) {
            namedClass = Optional.of(outline);
        }
        if (!outline.methods().isEmpty()) {
            index.add(outline);
        } else if (!Libraries.COROUTINES.resumesByCalling(outline.superName())) {
            return Optional.empty();
        }
        return Optional.of(new CallsEmitter(metric, named, outline, index));
    }

    /** Whether a class file contains the method's name. This check saves parsing most class files. */
    private boolean mentionsMethod(byte[] classFile) {
        for (int start = 0; start + asciiPrefix.length <= classFile.length; start++) {
            int matched = 0;
            while (matched < asciiPrefix.length && classFile[start + matched] == asciiPrefix[matched]) {
                matched++;
            }
            if (matched == asciiPrefix.length) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void start() {
        ClassHierarchy.initialise(
                ClassOutline.class,
                ClassOutline.ForwardingScanner.class,
                DeclaredMethod.class,
                CallsEmitter.class,
                InlineMockEmitter.class,
                MetricCode.class,
                MetricEmitter.Call.class);
        new ImplementationMatcher(named, index).register(metric);
    }

    @Override
    public String problem(Class<?>[] loadedClasses) {
        return new CallsCheck(named, index, loadedClasses).problem(namedClass);
    }
}
