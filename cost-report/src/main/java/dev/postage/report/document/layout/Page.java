package dev.postage.report.document.layout;

import java.util.Comparator;
import java.util.List;

/**
 * A whole report, ready to be written in any format.
 *
 * @param verdict one sentence without a full stop, in the tone of the whole report; plain if no limit was set
 * @param guidance how much was checked, and then what to do; either may be missing
 * @param summary how many scenarios got each verdict: {@code 3 scenarios: 2 pass, 1 fail}
 * @param exitCode of the command that measured
 * @param conditions the main conditions of the measurement, such as the Java version
 * @param sections sorted by prominence; empty ones are dropped
 */
public record Page(
        Text verdict,
        List<String> guidance,
        String summary,
        int exitCode,
        List<String> conditions,
        List<Section> sections) {
    /** Ends the guidance of a pass that has no caveat. */
    public static final String NOTHING_TO_DO = "You can merge, with nothing to do.";

    public Page {
        sections = sections.stream()
                .filter(section -> !section.content().isEmpty())
                .sorted(Comparator.comparing(Section::prominence))
                .toList();
    }
}
