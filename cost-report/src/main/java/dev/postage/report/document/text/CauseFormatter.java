package dev.postage.report.document.text;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.document.layout.Text;
import dev.postage.report.result.ChangedCode;
import dev.postage.report.result.TestSuite;
import dev.postage.report.runs.SourceNames;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the changes in the code that explain the growth of a suite's tests. The results must be escaped before they are printed. */
public final class CauseFormatter {
    private final Map<String, RowKind> kinds = new HashMap<>();
    private final Set<String> setUps = new HashSet<>();

    /** @param suites the suites that the tests of the causes belong to */
    public CauseFormatter(List<TestSuite> suites) {
        suites.stream().flatMap(suite -> suite.tests().stream()).forEach(row -> {
            row.request().ifPresent(request -> kinds.put(row.name(), request.kind()));
            row.setUp().ifPresent(_ -> setUps.add(row.name()));
        });
    }

    /** The name of changed code as in a stack trace, which IDEs and terminals turn into a link. */
    public static String name(ChangedCode code) {
        return name(code.className(), code.method(), code.file(), code.line());
    }

    static String name(String className, Optional<String> method, Optional<String> file, Optional<Integer> line) {
        Optional<String> place =
                file.map(name -> name + line.map(number -> ":" + number).orElse(""));
        String brackets = place.map(known -> "(" + known + ")").orElse("");
        if (SourceNames.isAnonymous(className) && place.isPresent()) {
            return method.isPresent()
                    ? SourceNames.withoutAspectJSuffix(method.get()) + brackets
                    : "an anonymous class in " + place.get();
        }
        return className
                + method.map(name -> "." + SourceNames.withoutAspectJSuffix(name))
                        .orElse("")
                + brackets;
    }

    /** The {@link #name} without the package, formatted as code. */
    public static Text shortName(ChangedCode code) {
        return Text.code(code.file().isPresent() ? ShortNames.withoutPackage(name(code)) : name(code));
    }

    /** The rows that a cause makes more expensive, such as {@code 3 tests} or {@code GET /orders and 1 other}. */
    public String rows(TestSuite.Cause cause) {
        int rows = cause.tests().size();
        return request(cause)
                .map(name -> name + (rows == 1 ? "" : " and " + PlainText.counted(rows - 1, "other")))
                .orElseGet(() -> counted(cause.tests().stream()
                        .map(row -> setUps.contains(row.name()) ? RowKind.SET_UP : RowKind.TEST)));
    }

    /** Without a full stop: {@code Tariff.fee has changed, and 3 tests that use it cost more}. */
    public Text sentence(TestSuite.Cause cause) {
        String subject = rows(cause) + (request(cause).isPresent() ? "" : " that " + relation(cause));
        String costs = cause.tests().size() == 1 ? " costs" : " cost";
        return Text.code(name(cause.code())).then(" " + verb(cause.code()) + ", and " + subject + costs + " more");
    }

    /** The first endpoint of the cause, or else its first listener or job. */
    private Optional<String> request(TestSuite.Cause cause) {
        return cause.tests().stream()
                .filter(row -> kinds.containsKey(row.name()))
                .min(Comparator.comparing(row -> !row.descriptor().isEmpty()))
                .map(row -> row.descriptor().isEmpty()
                        ? row.name()
                        : "the " + noun(kinds.get(row.name())) + " " + row.name());
    }

    private static String relation(TestSuite.Cause cause) {
        // no test is seen to run a declaration, a resource or a static initialiser
        boolean indirect = cause.indirect().isPresent()
                || cause.code().kind() == CodeChange.Kind.DECLARATION
                || cause.code().kind() == CodeChange.Kind.RESOURCE
                || cause.code().method().equals(Optional.of("<clinit>"));
        String uses = cause.tests().size() == 1 ? "uses it" : "use it";
        return indirect ? "may depend on it" : uses;
    }

    /** Counts rows by kind, such as {@code 2 tests and 1 set-up method}; {@code 0 tests} if there are no rows. */
    public static String counted(Stream<RowKind> rows) {
        Map<RowKind, Long> counts =
                rows.collect(Collectors.groupingBy(kind -> kind, TreeMap::new, Collectors.counting()));
        return counts.isEmpty()
                ? "0 tests"
                : PlainText.enumerated(counts.entrySet().stream()
                        .map(kind -> PlainText.counted(kind.getValue(), noun(kind.getKey())))
                        .toList());
    }

    /** What reports call such a row, in the singular. */
    public static String noun(RowKind kind) {
        return kind == RowKind.SET_UP ? "set-up method" : kind.name().toLowerCase(Locale.ROOT);
    }

    private static String verb(ChangedCode code) {
        return switch (code.kind()) {
            case CHANGED, LIBRARY, DECLARATION, RESOURCE -> "has changed";
            case ADDED -> "is new";
            case REMOVED -> "was removed";
        };
    }
}
