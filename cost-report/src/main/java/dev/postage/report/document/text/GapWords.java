package dev.postage.report.document.text;

import dev.postage.report.document.PatchCoverage;
import dev.postage.report.verdict.MethodGap;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The words for a reason why changed methods were not checked.
 *
 * @param remark for the row of one method
 * @param clause with {@code %s} in place of the methods
 * @param help what would have them checked, in the imperative
 */
public record GapWords(String remark, String clause, String help) {
    private static final String MERGE_TESTS = "merge new or edited tests ahead of the code";

    public static GapWords of(MethodGap gap) {
        return switch (gap) {
            case UNMEASURED -> new GapWords("no measured cost", "no cost was measured for %s", "add tests");
            case NO_TEST -> new GapWords("no test runs it", "no test runs %s", "add tests");
            case OUTSIDE_TESTS ->
                new GapWords(
                        "only startup or other threads run it", "only startup or other threads run %s", "add tests");
            case UNCOUNTED_TESTS ->
                new GapWords("counts are missing", "counts are missing for %s", "fix what the notes below name");
            case NEW_TESTS -> new GapWords("only new tests run it", "only new tests run %s", MERGE_TESTS);
            case CHANGED_TESTS -> new GapWords("its tests have changed", "tests have changed for %s", MERGE_TESTS);
            case FAILING_TESTS -> new GapWords("its tests fail", "tests fail for %s", "repair the failing tests");
            case VARYING_TESTS ->
                new GapWords("its tests vary", "tests vary for %s", "give tests fixed data and seeds");
        };
    }

    /**
     * The reasons of all unchecked methods, such as {@code no test runs 5; tests vary for 2}, or {@code no test runs the 3
     * changed methods}.
     */
    public static String reasons(PatchCoverage coverage) {
        Map<String, Long> clauses = coverage.unchecked().stream()
                .sorted(Comparator.comparing(row -> row.gap().orElseThrow()))
                .map(row -> of(row.gap().orElseThrow())
                        .clause()
                        .replace("%s", row.lambda().isEmpty() ? "%s" : "a lambda in %s"))
                .collect(Collectors.groupingBy(clause -> clause, LinkedHashMap::new, Collectors.counting()));
        int rest = coverage.unchecked().size();
        String all = coverage.checked() == 0
                ? "the " + methods(rest, "changed")
                : "the other" + (rest == 1 ? "" : " " + Numbers.whole(rest));
        return clauses.entrySet().stream()
                .map(each -> each.getKey().replace("%s", clauses.size() == 1 ? all : Numbers.whole(each.getValue())))
                .collect(Collectors.joining("; "));
    }

    /** Follows the word "the": {@code changed method} or {@code 3 changed methods}. */
    public static String methods(int number, String adjective) {
        return number == 1 ? adjective + " method" : PlainText.counted(number, adjective + " method");
    }
}
