package dev.postage.report.document.section.comparison;

import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.Finding;
import dev.postage.report.result.HotMethod;
import dev.postage.report.result.QueryFinding;
import dev.postage.report.result.Result;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** How every format shows the {@link Finding}s of one kind in a report. Texts must be escaped for printing. */
public interface FindingView {
    /**
     * A finding that fails.
     *
     * @param name the name of its test case
     * @param message what follows that name
     * @param gist one line that can be read without the name
     */
    record Failure(String name, String message, String gist) {}

    /** A view for each kind that the report has, in the order of their sections. */
    static List<FindingView> of(Result report) {
        return of(report, _ -> true);
    }

    /** A view for each kind among the chosen findings. */
    static List<FindingView> of(Result report, Predicate<Finding> chosen) {

        Set<Class<?>> seen = new HashSet<>();
        return report.findings().stream()
                .filter(finding -> chosen.test(finding) && seen.add(finding.getClass()))
                .<FindingView>map(finding -> switch (finding) {
                    case HotMethod _ -> new HotView(report);
                    case QueryFinding _ -> new QueryView(report);
                    case ChangedMethod _ -> new ChangedMethodView(report);
                })
                .toList();
    }

    /** For the terminal, Markdown and HTML. The table of changed methods is not here, since every check has one. */
    default List<Section> sections() {
        return List.of();
    }

    /** For JUnit XML and the early verdict. */
    Stream<Failure> failures();

    /** For GitHub and GitLab. */
    Stream<Annotation> annotations();

    /** The clause that says why the report fails, or what to look at in one that passes; empty if there is none. */
    Optional<Text> verdict(boolean failing);

    /** For the last line of the report, such as {@code 1 new N+1 read}. */
    default List<String> counts() {
        return List.of();
    }

    /** What the last line says before the changed methods, if this kind is checked even when nothing is found. */
    default Optional<String> checked() {
        return Optional.empty();
    }
}
