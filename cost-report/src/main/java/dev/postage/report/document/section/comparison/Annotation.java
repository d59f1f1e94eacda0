package dev.postage.report.document.section.comparison;

import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.ChangedCode;
import dev.postage.report.runs.LineCost;
import dev.postage.report.verdict.LargeGrowth;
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

        public static Level of(boolean fails) {
            return fails ? CULPRIT : NOTICE;
        }

        public String command() {
            return command;
        }

        public String severity() {
            return severity;
        }
    }

    /**
     * The source line that an annotation refers to.
     *
     * @param file the name of the source file, without folders
     * @param line from 1
     */
    public record Place(String className, String method, String file, int line) {

        public static Place of(ChangedCode code, int line) {
            return new Place(
                    code.className(), code.method().orElse(""), code.file().orElse(""), line);
        }

        public static Place of(ChangedCode code) {
            return of(code, code.line().orElse(1));
        }

        public static Place of(LargeGrowth.Site site) {
            return new Place(
                    site.className(),
                    site.method().orElse(""),
                    site.file().orElse(""),
                    site.line().orElse(1));
        }
    }

    /** The annotation of a measured line. */
    public static Annotation of(LineCost line, String subject, List<String> details, Level level) {
        Place place = new Place(line.className(), line.method(), line.file(), line.line());
        return new Annotation(place, line.description(), List.of(subject), details, level);
    }

    /** Both annotations of one line as one. A notice adds nothing to a failure, which must come first. */
    public Annotation plus(Annotation other) {
        if (other.level == Level.NOTICE && level != Level.NOTICE) {
            return this;
        }
        Level worse = other.level == Level.CULPRIT ? other.level : level;
        return new Annotation(place, action, union(subjects, other.subjects), union(details, other.details), worse);
    }

    private static List<String> union(List<String> one, List<String> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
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
