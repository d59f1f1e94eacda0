package dev.postage.report.config;

import dev.postage.report.cost.Expectation;
import dev.postage.report.launch.Clock;
import dev.postage.report.runs.ThreadFilter;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The schema versions of {@code postage.yaml}. They have the same keys and differ only in their defaults.
 *
 * <p>To migrate from 1 to 2, a user adds {@code expect: exact} to the scenarios that must fail when two JVMs differ. A
 * baseline keeps its conditions until it is saved again, but a saved call tree does not record which threads were
 * counted.
 */
enum SchemaVersion {
    /** Numbers are exact, every thread counts, and the clock is real. */
    STRICT("1", Expectation.EXACT, Clock.REAL),
    /** As for {@code postage count}: numbers may vary, only threads that handle deliveries are counted, and time follows the work. */
    OPEN("2", Expectation.OPEN, Clock.WORK);

    private final String version;
    private final Expectation expectation;
    private final Clock clock;

    SchemaVersion(String version, Expectation expectation, Clock clock) {
        this.version = version;
        this.expectation = expectation;
        this.clock = clock;
    }

    /** Reads the version. */
    static SchemaVersion of(YamlNode node) throws ConfigurationException {
        String found = YamlMapping.text(node);
        for (SchemaVersion schema : values()) {
            if (schema.version.equals(found)) {
                return schema;
            }
        }
        String known = Arrays.stream(values()).map(schema -> schema.version).collect(Collectors.joining(" or "));
        throw YamlMapping.unexpected(node, known + " (this file may need a newer release of Postage)");
    }

    /** The default for {@code expect}. */
    Expectation expectation() {
        return expectation;
    }

    /** The default for {@code jobs}; empty if it depends on the machine. */
    Optional<Integer> jobs() {
        return this == STRICT ? Optional.of(1) : Optional.empty();
    }

    /** The default for {@code clock}. */
    Clock clock() {
        return clock;
    }

    /** The threads to count in a scenario with {@code delivery} that has neither {@code threads} nor {@code inside}. */
    ThreadFilter delivering() {
        return this == STRICT ? ThreadFilter.standard() : ThreadFilter.delivering();
    }
}
