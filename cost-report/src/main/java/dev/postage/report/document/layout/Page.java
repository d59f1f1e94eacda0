package dev.postage.report.document.layout;

import java.util.Comparator;
import java.util.List;

/**
 * A whole report, ready to be written in any format.
 *
 * @param headline the result in a few words: {@code Every limit holds}
 * @param summary how many scenarios got each verdict: {@code 3 scenarios: 2 pass, 1 fail}
 * @param tone the tone of headline and summary
 * @param exitCode of the command that measured
 * @param conditions the main conditions of the measurement, such as the Java version
 * @param sections sorted by prominence; empty ones are dropped
 */
public record Page(
        String headline, String summary, Tone tone, int exitCode, List<String> conditions, List<Section> sections) {
    public Page {
        sections = sections.stream()
                .filter(section -> !section.content().isEmpty())
                .sorted(Comparator.comparing(Section::prominence))
                .toList();
    }
}
