package dev.postage.report.compare.extension;

import java.util.regex.Pattern;
import org.apache.maven.plugin.MojoExecution;

/**
 * Reads the phases of Maven 3 and 4. Maven 4 has further phases, turns some of the old ones into aliases, and gives
 * each a {@code before:} and an {@code after:} phase. A name may end in a priority, as in {@code after:test[100]}.
 */
final class Phases {

    private static final Pattern BEFORE_TESTS = Pattern.compile("before:(all|each|build|test)|process-(test-)?classes"
            + "|(before:|after:)?(validate|initialize|ready|(test-)?compile"
            + "|(generate-|process-)?(test-)?(re)?sources)");

    private Phases() {}

    /** Whether a word on the command line is a plugin's goal, and not a phase. */
    static boolean isGoal(String word) {
        return word.contains(":") && !word.matches("(before|after):[^:]+");
    }

    /** The {@link #classic} name of a step's phase; empty if it has none. */
    static String of(MojoExecution step) {
        return step.getLifecyclePhase() == null ? "" : classic(step.getLifecyclePhase());
    }

    /** The name in Maven 3 of a phase from the tests on. Any other phase only loses its priority. */
    static String classic(String phase) {
        String name = phase.replaceFirst("\\[.*]$", "");
        switch (name) {
            case "after:test":
            case "before:unit-test":
            case "unit-test":
            case "after:unit-test":
                return "test";
            case "before:package":
                return "prepare-package";
            case "after:package":
                return "package";
            case "before:integration-test":
                return "pre-integration-test";
            case "after:integration-test":
                return "post-integration-test";
            case "after:verify":
                return "verify";
            default:
                return name;
        }
    }

    /** Whether a phase is one of those that generate and compile the code and its tests. */
    static boolean leadsToTests(String phase) {
        return BEFORE_TESTS.matcher(phase).matches();
    }
}
