package dev.postage.report.compare.builds;

import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.UserJdk;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What Postage changed about a build in order to count its tests.
 *
 * @param reported the values that the build gave for each kind; none if that change was not made
 * @param rewritten the names of the source files whose lines the build has moved
 */
public record Adjustments(Map<Kind, List<String>> reported, List<String> rewritten) {

    private static final int MAX_NAMED = 3;
    private static final String COPY =
            "Postage builds a copy without build output and the files that Git ignores (see --include)";

    /** The changes, each with the key of its facts in the {@link BuildExchange}. */
    public enum Kind {
        /** It was the user's own build, which only got the agent. */
        IN_PLACE("counting"),
        AGENT("counts"),
        NO_JACOCO("jacoco"),
        /** The versions of Java that were replaced, because the agent does not run on them. */
        OLD_JAVA("old-java"),
        /** The versions of Java that tests were moved to, because the other side uses them. */
        NEWER_JAVA("newer-java"),
        /** Tests were moved out of Maven's own JVM. */
        FORKED("forked"),
        /** The test tasks that were left out, because their module's first one uses another JDK. */
        OTHER_JDK("other-jdk"),
        /** The goals or tasks that would run further tests. */
        OTHER_TESTS("other-tests"),
        /** The steps of the package that the copy has not run, because it does not know that tests need them. */
        LEFT_OUT("left-out"),
        /** A module's tests all run in the first shard, because of its coverage rule. */
        UNSPLIT("unsplit");

        private final String key;

        Kind(String key) {
            this.key = key;
        }
    }

    static Adjustments of(BuildExchange.Facts facts, List<String> rewritten) {
        Map<Kind, List<String>> reported = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) {
            reported.put(kind, facts.values(kind.key));
        }
        return new Adjustments(reported, rewritten);
    }

    /** Whether this change was made. */
    public boolean has(Kind kind) {
        return !values(kind).isEmpty();
    }

    private List<String> values(Kind kind) {
        return reported.getOrDefault(kind, List.of());
    }

    /** What the user should know even if all went well. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (has(Kind.NEWER_JAVA)) {
            notes.add(bothRanOn(values(Kind.NEWER_JAVA)));
        }
        if (has(Kind.OTHER_JDK)) {
            notes.add("NOT CHECKED, because a module is counted on one JDK only: "
                    + String.join(", ", values(Kind.OTHER_JDK)) + ".");
        }
        if (has(Kind.UNSPLIT)) {
            notes.add("A coverage rule needs all the tests of its module, so the first shard runs them."
                    + " To split them, check coverage in another job.");
        }
        if (!rewritten.isEmpty()) {
            notes.add("The build rewrites " + PlainText.abridged(rewritten, ", ", MAX_NAMED, "file")
                    + ", so line numbers may differ from yours. Run the build once yourself to get the same files.");
        }
        return notes;
    }

    /** Says that tests ran on another Java than they ask for, unless the {@link #notes} do. */
    public Optional<String> replacedJava() {
        return !has(Kind.OLD_JAVA) || has(Kind.NEWER_JAVA)
                ? Optional.empty()
                : Optional.of("Tests for Java " + PlainText.enumerated(values(Kind.OLD_JAVA)) + " ran on Java "
                        + UserJdk.current().forOldTests().feature() + ", because the agent needs Java 17 or newer.");
    }

    /** The note for a change of JDK, with the versions of Java that were used. */
    public static String bothRanOn(List<String> versions) {
        return "The two sides test on different JDKs. Both ran on Java " + PlainText.enumerated(versions)
                + ", so the effect of the JDK was not checked.";
    }

    /** How to count the tests that the build has but did not run. */
    public Optional<String> howToRunOtherTests() {
        return values(Kind.OTHER_TESTS).stream()
                .flatMap(words -> Stream.of(words.split(" ", -1)))
                .distinct()
                .reduce((first, second) -> first + " " + second)
                .map(words -> (words.equals("verify") ? "Failsafe's tests" : "Other test tasks")
                        + " did not run. To count them too, end the command with: -- " + words);
    }

    String differences() {
        StringBuilder text = new StringBuilder(COPY);
        text.append(has(Kind.AGENT) ? ", and runs the tests with its agent" : "");
        text.append(has(Kind.NO_JACOCO) ? ", without JaCoCo" : "");
        text.append(has(Kind.FORKED) ? ", in a forked JVM" : "");
        if (has(Kind.NEWER_JAVA)) {
            text.append(", on Java " + PlainText.enumerated(values(Kind.NEWER_JAVA)));
        } else if (has(Kind.OLD_JAVA)) {
            text.append(", on Java " + UserJdk.current().forOldTests().feature());
            text.append(" instead of " + PlainText.enumerated(values(Kind.OLD_JAVA)));
        }
        if (has(Kind.LEFT_OUT)) {
            text.append(". It has left out " + PlainText.abridged(values(Kind.LEFT_OUT), ", ", MAX_NAMED, "step"));
        }
        return text + ".";
    }
}
