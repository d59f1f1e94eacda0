package dev.postage.report.document.section.table;

import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.JarChange;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import java.util.List;
import java.util.Optional;

/**
 * The column headings for the two sides of a comparison.
 *
 * @param before the name of the baseline, the commit or the old release
 * @param now the version of the new release, or else {@code now}
 */
public record Sides(String before, String now) {
    private static final int MAX_WIDTH = 24;

    /** For a table that covers several baselines. */
    static final Sides UNNAMED = new Sides("baseline", "now");

    public Sides {
        before = PlainText.width(before) <= MAX_WIDTH ? before : "before";
        now = PlainText.width(now) <= MAX_WIDTH ? now : "now";
    }

    public static Sides of(Result report, Measured measured) {
        return report.differences().isPresent() ? new Sides(measured.judgement().baselineName(), now(report)) : UNNAMED;
    }

    public static String now(Result report) {
        return newLibraryVersion(report).orElse(UNNAMED.now);
    }

    /** The new version of the library; empty unless the report's only baseline is named after its old version. */
    public static Optional<String> newLibraryVersion(Result report) {
        List<JarChange> named = report.differences().stream()
                .flatMap(differences -> differences.jars().stream())
                .filter(JarChange::named)
                .toList();
        List<String> old = named.stream().flatMap(jar -> jar.before().stream()).toList();
        if (report.measured().size() != 1) {
            return Optional.empty();
        }
        String version = report.measured().getFirst().judgement().baselineName().replaceFirst(".*:", "");
        return old.contains(version)
                ? named.stream().flatMap(jar -> jar.after().stream()).findFirst()
                : Optional.empty();
    }
}
