package dev.postage.report.runs;

import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.UncountedCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which numbers of a scenario are too low because code could not be instrumented. Such code spoils only the
 * part of a run in which it ran. If the agent could not tell when that was, it spoils everything.
 *
 * <p>Code that runs at startup, in the first quarter of the messages or briefly at exit spoils only the totals of whole
 * runs. Code that runs in later messages spoils the steady cost too.
 */
public final class UncountedReach {
    /** The middle of a run, which is the earliest window for a steady cost, starts after its first quarter. */
    private static final int QUARTERS = 4;

    private UncountedReach() {}

    /** The code that may have run at all, and is then missing from the cold start or the whole run. */
    public static List<Coverage.Uncounted> inWholeRuns(RunSet runs) {
        return runs.made().stream()
                .flatMap(run -> run.scope().coverage().failed().stream()
                        .filter(code -> !Passes.of(code, run).equals(Optional.of(Passes.NONE))))
                .distinct()
                .toList();
    }

    /** The code that may be missing from the steady cost. */
    public static List<Coverage.Uncounted> inSteadyCost(RunSet runs) {
        // a service's row lists only the code that affects it: see UncountedRuns
        boolean service = runs.metadata().serviceRow().isPresent();
        return inWholeRuns(runs).stream()
                .filter(code -> service || runs.made().stream().anyMatch(run -> recurs(code, run, runs)))
                .toList();
    }

    private static boolean recurs(Coverage.Uncounted code, Run run, RunSet runs) {
        Optional<Passes> known = Passes.of(code, run);
        if (known.isEmpty()) {
            // an initialiser runs once, even if it has no room to report that
            return !code.className().endsWith("#<clinit>()V");
        }
        if (run.n() < runs.lower().n()) {
            return false;
        }
        if (run.window().isEmpty()) {
            // the same work in both runs drops out of their difference
            return !known.map(Passes::total)
                    .equals(Passes.of(code, runs.lower()).map(Passes::total));
        }
        long warmUp = Math.max(1, Math.min(runs.lower().n(), runs.upper().n() / QUARTERS));
        // many passes after the last delivery may be deferred work for the messages
        return known.get().lastAfter() >= warmUp || known.get().atExit() > warmUp;
    }

    /** An item of {@link UncountedCode#PASSES}. */
    public record Passes(long total, long lastAfter, long atExit) {
        static final Passes NONE = new Passes(0, 0, 0);
        private static final Pattern ITEM =
                Pattern.compile("(\\d{1,18}) ".repeat(3) + "(.+?)(?:, (?=\\d+ \\d+ \\d+ )|$)");

        static Map<String, Passes> in(RawCounts counts) {
            Map<String, Passes> byCode = new HashMap<>();
            Matcher item = ITEM.matcher(counts.fingerprint().getOrDefault(UncountedCode.PASSES, ""));
            while (item.find()) {
                byCode.put(
                        item.group(4),
                        new Passes(
                                Long.parseLong(item.group(1)),
                                Long.parseLong(item.group(2)),
                                Long.parseLong(item.group(3))));
            }
            return Map.copyOf(byCode);
        }

        /** Empty if the agent could not watch the code. */
        static Optional<Passes> of(Coverage.Uncounted code, Run run) {
            if (!run.scope().coverage().failed().contains(code)) {
                return Optional.of(NONE);
            }
            return Optional.ofNullable(run.scope().passes().get(code.className()));
        }
    }
}
