package dev.postage.report.runs;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.UncountedCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Who in a service has run code that could not be instrumented. Such code only spoils the rows that run it.
 *
 * @param byRow a class or method that each endpoint or listener has run, other than as one-time work; most have no entry
 * @param inBackground the last one that ran outside a request; empty if none has
 * @param backgroundRuns how often that has happened since the first request
 */
public record UncountedRuns(Map<String, String> byRow, String inBackground, long backgroundRuns) {

    static UncountedRuns in(RawCounts counts) {
        Map<String, String> byRow = new HashMap<>();
        List<CodeCounts.Point> tests = counts.code().map(CodeCounts::points).orElse(List.of());
        for (int i = 0; i < tests.size(); i++) {
            String problem = tests.get(i).problem();
            if (problem.startsWith(UncountedCode.PROBLEM)) {
                byRow.put(
                        HandledRequests.name(counts.points().get(i)),
                        problem.substring(UncountedCode.PROBLEM.length()));
            }
        }
        String[] background = counts.fingerprint()
                .getOrDefault(UncountedCode.IN_BACKGROUND, "0 ")
                .split(" ", 2);
        return new UncountedRuns(byRow, background[1], Long.parseLong(background[0]));
    }

    /** The coverage of the last round without the failures that do not affect a row. */
    static Coverage coverage(ServiceRow row, List<LoadRound> rounds) {
        Coverage all = rounds.getLast().after().process().scope().coverage();
        Set<String> ran = ranBy(row, rounds);
        return new Coverage(
                all.classes(),
                all.methods(),
                all.hiddenCounted(),
                all.hiddenUncounted(),
                all.excluded(),
                all.failed().stream()
                        .filter(code -> !isTraced(code) || ran.contains(name(code)))
                        .toList());
    }

    private static Set<String> ranBy(ServiceRow row, List<LoadRound> rounds) {
        UncountedRuns last = rounds.getLast().after().uncounted();
        Map<String, String> byRow = new HashMap<>(last.byRow);
        List<String> endpoints =
                rounds.stream().flatMap(round -> round.rows().stream()).toList();
        // jobs, and the requests that wait for readiness, have no row of their own
        byRow.keySet()
                .removeIf(name ->
                        row.isEndpoint() ? !name.equals(row.name()) : !row.isTotal() && endpoints.contains(name));
        List<String> ran = new ArrayList<>(byRow.values());
        // one-time work cannot be recognised in the background, but it does not recur
        if (!row.isEndpoint() && rounds.stream().allMatch(UncountedRuns::ranInBackground)) {
            ran.add(last.inBackground);
        }
        return Set.copyOf(ran);
    }

    private static boolean ranInBackground(LoadRound round) {
        return round.after().uncounted().backgroundRuns > round.before().uncounted().backgroundRuns;
    }

    /** A sentence about the code that {@link #coverage} leaves out of all rows; empty if there is none. */
    public static Optional<String> warning(List<LoadRound> rounds) {
        Set<String> ran = ranBy(new ServiceRow("", ServiceRow.TOTAL), rounds);
        List<String> idle = rounds.getLast().after().process().scope().coverage().failed().stream()
                .filter(UncountedRuns::isTraced)
                .map(UncountedRuns::name)
                .filter(name -> !ran.contains(name))
                .toList();
        if (idle.isEmpty()) {
            return Optional.empty();
        }
        String others = idle.size() > 1 ? " and " + (idle.size() - 1) + " more" : "";
        return Optional.of(idle.getFirst() + others
                + " could not be counted. Cold costs may be too low, but the costs per request are complete");
    }

    /** Whether the code reports who runs it. Any other failure may affect every row. */
    public static boolean isTraced(Coverage.Uncounted code) {
        return code.is(Coverage.Kind.TRACED) || isForeignInitialiser(code);
    }

    /** Adds to the reason of uncounted code that it is the static initialiser of a library or a test, if it is one. */
    public static Coverage.Uncounted marked(Coverage.Uncounted code, Predicate<String> isMainClass) {
        int end = code.className().indexOf("#<clinit>");
        return end > 0 && isTraced(code) && !isMainClass.test(code.className().substring(0, end))
                ? new Coverage.Uncounted(
                        code.className(),
                        "outside the main code, " + code.reason(),
                        Optional.of(Coverage.Kind.FOREIGN_INITIALISER))
                : code;
    }

    /**
     * Whether uncounted code is the static initialiser of a library or a test, as {@link #marked} records. No test is
     * charged for such code, and no change is blamed for it.
     */
    public static boolean isForeignInitialiser(Coverage.Uncounted code) {
        return code.is(Coverage.Kind.FOREIGN_INITIALISER);
    }

    /** As the code reports itself: without a descriptor. */
    private static String name(Coverage.Uncounted code) {
        return code.className().replaceFirst("\\(.*", "").replace('#', '.');
    }
}
