package dev.postage.report.document.section.comparison;

import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.document.ChangedCode;
import dev.postage.report.document.text.PlainText;
import java.util.List;
import java.util.stream.Stream;

/**
 * A source line that a reviewer should look at.
 *
 * @param action what the line does, without numbers, such as {@code calls String.matches}; may be empty
 * @param subjects the scenarios and tests that it makes more expensive
 * @param details sentences about what it costs
 */
public record Annotation(Place place, String action, List<String> subjects, List<String> details, Level level) {
    private static final int MOST_SUBJECTS = 3;

    /** How serious an annotation is, starting with the worst, and what GitHub and GitLab call that. */
    public enum Level {
        /** The most likely cause of a failure. */
        CULPRIT("error", "major"),
        /** Another line that contributes to one. */
        SUSPECT("warning", "minor"),
        /** Growth that does not fail. */
        NOTICE("notice", "info");

        private final String command;
        private final String severity;

        Level(String command, String severity) {
            this.command = command;
            this.severity = severity;
        }

        public String command() {
            return command;
        }

        public String severity() {
            return severity;
        }
    }

    /**
     * Where it points.
     *
     * @param file the name of the source file, without folders
     * @param line from 1
     */
    public record Place(String className, String method, String file, int line) {
        public static Place of(LineCost line) {
            return new Place(line.className(), line.method(), line.file(), line.line());
        }

        public static Place of(ChangedCode code, int line) {
            return new Place(
                    code.className(), code.method().orElse(""), code.file().orElse(""), line);
        }
    }

    /** Both annotations of one line as one. A notice adds nothing to a failure, which must come first. */
    public Annotation plus(Annotation other) {
        if (other.level == Level.NOTICE && level != Level.NOTICE) {
            return this;
        }
        return new Annotation(
                place,
                action,
                Stream.concat(subjects.stream(), other.subjects.stream())
                        .distinct()
                        .toList(),
                Stream.concat(details.stream(), other.details.stream())
                        .distinct()
                        .toList(),
                other.level == Level.CULPRIT ? other.level : level);
    }

    /** Says what failed or grew, in one line. */
    public String title() {
        return PlainText.printable((level == Level.NOTICE ? "Higher cost in " : "Cost limit broken in ")
                + PlainText.abridged(subjects, ", ", MOST_SUBJECTS, "result"));
    }

    /** The first few details, each without line breaks. */
    public List<String> sentences() {
        return details.stream().limit(MOST_SUBJECTS).map(PlainText::printable).toList();
    }
}
