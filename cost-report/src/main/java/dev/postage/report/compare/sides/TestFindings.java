package dev.postage.report.compare.sides;

import dev.postage.report.result.Draft;
import dev.postage.report.result.Finding;
import dev.postage.report.result.Note;
import dev.postage.report.result.RunawayTest;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the ordinary tests of two commits have shown.
 *
 * @param reports by their labels
 * @param inCode hot methods and queries
 * @param runawayTests the tests of the base that overflow or never end on the new code
 */
public record TestFindings(
        Map<String, Draft> reports,
        List<Note> notes,
        List<Finding> inCode,
        Modules modules,
        List<RunawayTest> runawayTests) {
    public static final TestFindings NONE =
            new TestFindings(Map.of(), List.of(), List.of(), new Modules(List.of(), List.of(), List.of()), List.of());

    /**
     * Some modules, by their names.
     *
     * @param unchecked their tests were not all counted on both sides
     * @param uncountable the unchecked ones whose tests can never be counted
     * @param withSuspects their tests ran a change that may explain the growth of any of them
     */
    public record Modules(List<String> unchecked, List<String> uncountable, List<String> withSuspects) {
        public Modules {
            unchecked = List.copyOf(new TreeSet<>(unchecked));
            uncountable = List.copyOf(new TreeSet<>(uncountable));
            withSuspects = List.copyOf(new TreeSet<>(withSuspects));
        }
    }

    /** A copy with further notes before and after its own. */
    public TestFindings between(List<Note> earlier, List<Note> later) {
        List<Note> all = Stream.of(earlier, notes, later).flatMap(List::stream).toList();
        return new TestFindings(reports, all, inCode, modules, runawayTests);
    }

    /** A copy with further findings in the code. */
    public TestFindings with(List<? extends Finding> more) {
        List<Finding> all =
                Stream.<Finding>concat(inCode.stream(), more.stream()).toList();
        return new TestFindings(reports, notes, all, modules, runawayTests);
    }

    /** The rows of all modules. */
    public Draft merged() {
        return Draft.merging(reports);
    }
}
