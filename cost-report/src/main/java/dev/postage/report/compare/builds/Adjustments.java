package dev.postage.report.compare.builds;

import dev.postage.report.document.PatchCoverage;
import dev.postage.report.document.text.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What Postage changed about a build in order to count its tests.
 *
 * @param inPlace whether it was the user's own build, which only got the agent
 * @param oldJava the versions of Java that were replaced, because the agent does not run on them
 * @param newerJava the versions of Java that tests were moved to, because the other side uses them
 * @param forked whether tests were moved out of Maven's own JVM
 * @param onOtherJdks the test tasks that were left out, because their module's first one uses another JDK
 * @param otherTests the goals or tasks that would run further tests
 * @param leftOut the steps of the package that the copy has not run, because it does not know that tests need them
 * @param unsplit whether a module's tests all run in the first shard, because of its coverage rule
 * @param rewritten the names of the source files whose lines the build has moved
 */
public record Adjustments(
        boolean inPlace,
        boolean counted,
        boolean withoutJacoco,
        List<String> oldJava,
        List<String> newerJava,
        boolean forked,
        List<String> onOtherJdks,
        List<String> otherTests,
        List<String> leftOut,
        boolean unsplit,
        List<String> rewritten) {

    private static final int MAX_NAMED = 3;
    private static final String COPY =
            "Postage builds a copy without build output and the files that Git ignores (see --include)";

    /** What the user should know even if all went well. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!newerJava.isEmpty()) {
            notes.add(bothRanOn(newerJava));
        }
        if (!onOtherJdks.isEmpty()) {
            notes.add("NOT CHECKED, because a module is counted on one JDK only: " + String.join(", ", onOtherJdks)
                    + ".");
        }
        if (unsplit) {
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
        return oldJava.isEmpty() || !newerJava.isEmpty()
                ? Optional.empty()
                : Optional.of("Tests for Java " + PlainText.enumerated(oldJava) + " ran on Java "
                        + Runtime.version().feature() + ", because the agent needs Java 17 or newer.");
    }

    /** The note for a change of JDK, with the versions of Java that were used. */
    public static String bothRanOn(List<String> versions) {
        return "The two sides test on different JDKs. Both ran on Java " + PlainText.enumerated(versions)
                + ", so the effect of the JDK was not checked.";
    }

    /** How to count the tests that the build has but did not run. */
    public Optional<String> howToRunOtherTests() {
        return otherTests.stream()
                .flatMap(words -> Stream.of(words.split(" ", -1)))
                .distinct()
                .reduce((first, second) -> first + " " + second)
                .map(words -> (words.equals("verify") ? "Failsafe's tests" : "Other test tasks")
                        + PatchCoverage.TESTS_NOT_RUN + ", end the command with: -- " + words);
    }

    /** Whether the note says how a build differed from the user's own. */
    public static boolean areDescribedIn(String note) {
        return note.startsWith(COPY);
    }

    String differences() {
        return COPY
                + (counted ? ", and runs the tests with its agent" : "")
                + (withoutJacoco ? ", without JaCoCo" : "")
                + (forked ? ", in a forked JVM" : "")
                + (newerJava.isEmpty() ? "" : ", on Java " + PlainText.enumerated(newerJava))
                + (oldJava.isEmpty() || !newerJava.isEmpty()
                        ? ""
                        : ", on Java " + Runtime.version().feature() + " instead of " + PlainText.enumerated(oldJava))
                + "."
                + (leftOut.isEmpty()
                        ? ""
                        : " It has left out " + PlainText.abridged(leftOut, ", ", MAX_NAMED, "step") + ".");
    }
}
