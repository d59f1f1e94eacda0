package dev.postage.report.runs;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How many classes and methods were instrumented in one run, and which classes ran uncounted.
 *
 * @param classes classes whose methods were counted, including hidden classes
 * @param methods methods of those classes
 * @param hiddenCounted hidden classes counted
 * @param hiddenUncounted hidden classes that existed before the agent or could not be counted
 * @param excluded classes left out on purpose
 * @param failed classes that could not be counted; if there are any, the counts are lower bounds
 */
public record Coverage(
        long classes,
        long methods,
        long hiddenCounted,
        long hiddenUncounted,
        List<Uncounted> excluded,
        List<Uncounted> failed) {

    /**
     * The reasons given for classes that are only loaded for the agent. They must match its {@code ClassFilter}
     * exactly.
     */
    private static final Set<String> AGENT_REASONS =
            Set.of("the agent itself", "the agent's counters", "runs only because an agent is there");

    public Coverage {
        excluded = List.copyOf(excluded);
        failed = List.copyOf(failed);
    }

    /** The number of excluded classes that belong to the program, as opposed to those loaded for the agent. */
    public long excludedOfProgram() {
        return excluded.stream()
                .filter(excludedClass -> !AGENT_REASONS.contains(excludedClass.reason()))
                .count();
    }

    /**
     * A class that is not counted, or counted only in part.
     *
     * @param className binary name with dots; one method is named as {@code class#method(descriptor)}
     * @param reason one sentence
     * @param kind empty for any other reason
     */
    public record Uncounted(String className, String reason, Optional<Kind> kind) {
        /** As a counts file has it. */
        public Uncounted(String className, String reason) {
            this(className, reason, CountsDecoder.kindOf(reason));
        }

        public boolean is(Kind other) {
            return kind.equals(Optional.of(other));
        }
    }

    /** Why code is not counted. */
    public enum Kind {

        /** The user has excluded it. */
        BY_OPTION,
        /** It could not be instrumented, but reports who runs it. Any other failure may affect every row. */
        TRACED,
        /** The same for the static initialiser of a library or a test. */
        FOREIGN_INITIALISER
    }
}
