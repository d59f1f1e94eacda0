package dev.postage.report.check.junit;

import dev.postage.report.verdict.Limit;
import java.util.List;

/**
 * One invocation of a test with {@code @MessageCost}.
 *
 * @param name as in results and baselines, such as {@code shop.TillTest#adds[100]}
 * @param labels the end of the name that stands for the test's arguments; may be empty
 * @param body the test method, as {@code package.Class#method}
 * @param baseline the name of its class's baseline
 * @param limits the limits of the annotation
 * @param settings the test JVM's options for assertions and locale if the test fails without them, otherwise empty
 */
public record AnnotatedTest(
        String name, String labels, String body, String baseline, List<Limit> limits, List<String> settings) {
    public AnnotatedTest {
        limits = List.copyOf(limits);
        settings = List.copyOf(settings);
    }

    /** Whether it cannot pass without a baseline, because it has a limit on growth or no limit at all. */
    boolean needsBaseline() {
        return limits.isEmpty() || limits.stream().anyMatch(Limit::needsBaseline);
    }
}
