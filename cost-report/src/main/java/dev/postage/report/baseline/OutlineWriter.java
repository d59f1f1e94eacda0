package dev.postage.report.baseline;

import dev.postage.report.cost.Spread;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Observations;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes a baseline as people review it, version 3:
 *
 * <pre>
 * scenario NAME
 *   messages NUMBER
 *   steady|lowest|highest|cold|run INSTRUCTIONS BLOCKS BYTES
 *   uncounted HIDDEN EXCLUDED FAILED
 *   method CLASS NAME DESCRIPTOR INSTRUCTIONS BLOCKS BYTES
 *   package NAME INSTRUCTIONS BLOCKS BYTES
 *   type NAME BLOCKS BYTES
 *   place NAME DIGEST ...
 *   condition NAME VALUE
 * all scenarios
 *   condition NAME VALUE
 * </pre>
 *
 * <p>Numbers are for one message, but those of {@code cold} and {@code run} for the whole run; {@code uncounted} are classes. The lowest
 * and the highest are there where JVMs did not measure the same. Names are sorted. Lines are indented because {@code git diff} shows
 * the last one before a change that is not.
 */
final class OutlineWriter {
    static final String VERSION = "baseline-version 3";

    private static final String COMMENT = """
            # What one message costs, to compare with later: instructions, objects, bytes. Those of 'cold' (start and first message)
            # and 'run' (the largest run) are for the whole run. Methods of the program stand alone, all others by package.
            """;

    private final StringBuilder text =
            new StringBuilder(COMMENT).append(VERSION).append('\n');

    private OutlineWriter() {}

    static String text(BaselineFile baseline) {
        OutlineWriter writer = new OutlineWriter();
        SortedMap<String, String> common = common(baseline);
        baseline.scenarios().forEach((name, recorded) -> writer.scenario(name, recorded.outlined(), common));
        if (!common.isEmpty()) {
            writer.text.append("\nall scenarios\n");
            writer.conditions(common);
        }
        return writer.text.toString();
    }

    /** What the scenarios have in common, but for what saving one of them anew may change. */
    private static SortedMap<String, String> common(BaselineFile baseline) {
        TreeMap<String, String> common = new TreeMap<>();
        baseline.scenarios().values().stream()
                .findFirst()
                .ifPresent(recorded -> common.putAll(recorded.fingerprint().entries()));
        baseline.scenarios()
                .values()
                .forEach(recorded -> common.entrySet()
                        .retainAll(recorded.fingerprint().entries().entrySet()));
        common.keySet()
                .removeIf(name -> name.startsWith(Fingerprint.PROGRAM) || name.equals(Fingerprint.AGENT_VERSION));
        return common;
    }

    private void scenario(String name, Recorded recorded, Map<String, String> common) {
        long messages = recorded.figures().messages();
        text.append("\nscenario ").append(Token.writtenLast(name)).append('\n');
        line("messages", Long.toString(messages));
        line("steady", each(recorded.figures().steady(), messages));
        Spread spread = recorded.spread();
        if (spread.jvms() > 1 || !spread.lowest().equals(spread.highest())) {
            line("lowest", each(spread.lowest(), messages));
            line("highest", each(spread.highest(), messages));
        }
        line("cold", each(recorded.figures().cold(), 1));
        line("run", each(recorded.figures().run(), 1));
        Recorded.CoverageSize coverage = recorded.coverage();
        line("uncounted", coverage.hidden() + " " + coverage.excluded() + " " + coverage.failed());
        methods(recorded.methods(), messages);
        recorded.types()
                .forEach((type, allocated) -> line(
                        "type",
                        Token.written(type) + " " + PerMessageFormat.written(allocated.blocks(), messages) + " "
                                + PerMessageFormat.written(allocated.bytes(), messages)));
        fingerprint(recorded.fingerprint(), common);
    }

    /** Those of the program first. */
    private void methods(SortedMap<MethodKey, Counts> methods, long messages) {
        methods.forEach((method, counts) -> {
            if (!PackageSummary.isPackage(method)) {
                line("method", names(method) + " " + each(counts, messages));
            }
        });
        methods.forEach((method, counts) -> {
            if (PackageSummary.isPackage(method)) {
                line("package", Token.written(method.className()) + " " + each(counts, messages));
            }
        });
    }

    private void fingerprint(Fingerprint fingerprint, Map<String, String> common) {
        TreeMap<String, String> own = new TreeMap<>(fingerprint.entries());
        own.keySet().removeAll(common.keySet());
        StringBuilder place = new StringBuilder();
        own.forEach((name, value) -> {
            if (name.startsWith(Fingerprint.PLACE)) {
                place.append(place.isEmpty() ? "" : " ")
                        .append(Token.written(name.substring(Fingerprint.PLACE.length())))
                        .append(' ')
                        .append(Token.written(value));
            }
        });
        if (!place.isEmpty()) {
            line("place", place.toString());
        }
        // what else is told of the program changes with each build of it
        own.keySet()
                .removeIf(name -> name.startsWith(Fingerprint.PROGRAM)
                        && !name.equals(Fingerprint.PACKAGES)
                        && !name.equals(Observations.DATE)
                        && !name.equals(Fingerprint.EXPECT));
        conditions(own);
    }

    private void conditions(Map<String, String> conditions) {
        conditions.forEach((name, value) -> line("condition", Token.written(name) + " " + Token.writtenLast(value)));
    }

    private void line(String kind, String rest) {
        text.append("  ").append(kind).append(' ').append(rest).append('\n');
    }

    private static String names(MethodKey method) {
        return Token.written(method.className()) + " " + Token.written(method.name()) + " "
                + Token.written(method.descriptor());
    }

    private static String each(Counts counts, long messages) {
        return PerMessageFormat.written(counts.instructions(), messages) + " "
                + PerMessageFormat.written(counts.blocks(), messages) + " "
                + PerMessageFormat.written(counts.bytes(), messages);
    }
}
