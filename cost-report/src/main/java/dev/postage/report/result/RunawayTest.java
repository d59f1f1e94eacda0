package dev.postage.report.result;

import java.util.List;
import java.util.Optional;

/**
 * A test of the base that overflows the stack, never ends or fills the heap on the new code.
 *
 * @param test its name; that of a class or a module if the test is not known
 * @param problem continues a sentence that starts with the test, such as "overflows the stack"
 * @param recursingMethod as {@code package.Class.method}; present if the stack overflowed in a known method
 */
public record RunawayTest(String test, String problem, Optional<String> recursingMethod) {
    /** The runaway tests of all suites of a report. */
    public static List<RunawayTest> in(Result report) {
        return report.suites().stream()
                .flatMap(suite -> suite.checked().missing().runawayTests().stream())
                .distinct()
                .toList();
    }
}
