package dev.postage.report.document.format;

import dev.postage.report.document.text.PlainText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A source line that a reviewer should look at.
 *
 * @param action what the line does, without numbers, such as {@code calls String.matches}; may be empty
 * @param subjects the scenarios and tests that failed
 * @param details sentences about what it costs
 * @param isCulprit whether it is the most likely cause of a failure
 */
record Finding(Place place, String action, List<String> subjects, List<String> details, boolean isCulprit) {
    private static final int MOST_SUBJECTS = 3;

    /**
     * @param file the name of the source file, without folders
     * @param line from 1
     */
    record Place(String className, String method, String file, int line) {
        Optional<String> path(SourceLookup sources) {
            return sources.find(className, file);
        }
    }

    /** Both findings of one line as one. */
    Finding plus(Finding other) {
        return new Finding(
                place,
                action,
                Stream.concat(subjects.stream(), other.subjects.stream())
                        .distinct()
                        .toList(),
                Stream.concat(details.stream(), other.details.stream())
                        .distinct()
                        .toList(),
                isCulprit || other.isCulprit);
    }

    /** Says what failed, in one line. */
    String title() {
        return PlainText.printable("Cost limit broken in " + PlainText.abridged(subjects, ", ", MOST_SUBJECTS));
    }

    /** The first few details, each without line breaks. */
    List<String> sentences() {
        return details.stream().limit(MOST_SUBJECTS).map(PlainText::printable).toList();
    }
}
