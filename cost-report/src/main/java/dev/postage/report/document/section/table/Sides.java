package dev.postage.report.document.section.table;

import dev.postage.report.document.JarChange;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.text.PlainText;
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

    public static Sides of(ReportDocument report, Measured measured) {
        return report.upgrade().isPresent() ? new Sides(measured.judgement().baselineName(), now(report)) : UNNAMED;
    }

    public static String now(ReportDocument report) {
        return newLibraryVersion(report).orElse(UNNAMED.now);
    }

    /** The new version of the library; empty unless the report's only baseline is named after its old version. */
    public static Optional<String> newLibraryVersion(ReportDocument report) {
        List<JarChange> named = report.upgrade().stream()
                .flatMap(upgrade -> upgrade.jars().stream())
                .filter(JarChange::named)
                .toList();
        List<String> old = named.stream().flatMap(jar -> jar.before().stream()).toList();
        return report.measured().size() == 1
                        && old.contains(report.measured()
                                .get(0)
                                .judgement()
                                .baselineName()
                                .replaceFirst(".*:", ""))
                ? named.stream().flatMap(jar -> jar.after().stream()).findFirst()
                : Optional.empty();
    }
}
