package dev.postage.report.document.section;

import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Result;
import dev.postage.report.result.RunawayTest;
import java.util.List;
import java.util.Optional;

/** Opens a report with its {@link RunawayTest}s, since no cost is larger than one without an end. */
final class RunawaySection {
    private RunawaySection() {}

    static Section of(Result report) {
        List<String> lines =
                RunawayTest.in(report).stream().map(RunawaySection::sentence).toList();
        return new Content()
                .items(Tone.BAD, lines)
                .toUntitledSection("Old tests that no longer finish", Prominence.OPENING);
    }

    private static String sentence(RunawayTest test) {
        return "The base's version of " + test.test() + " " + test.problem() + " on the new code"
                + test.recursingMethod()
                        .map(name -> ": " + name + " keeps calling itself")
                        .orElse("")
                + ". Check the calls that the edited test no longer makes. If they are wrong now, merge the"
                + " deletion of that test first.";
    }

    /** For the verdict. */
    static Optional<String> clause(Result report) {
        return RunawayTest.in(report).stream().findFirst().map(test -> "an old test now " + test.problem());
    }

    /** For the summary, such as {@code 1 old test now overflows the stack}. */
    static Optional<String> count(Result report) {
        List<RunawayTest> tests = RunawayTest.in(report);
        if (tests.isEmpty()) {
            return Optional.empty();
        }
        String problem = tests.size() == 1 ? tests.getFirst().problem() : "overflow or never end";
        return Optional.of(PlainText.counted(tests.size(), "old test") + " now " + problem);
    }
}
