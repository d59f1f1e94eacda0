package dev.postage.report.document.text;

import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.document.ChangedCode;
import dev.postage.report.document.TestSuite;
import dev.postage.report.verdict.LargeGrowth;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Formats the changes in the code that explain the growth of a suite's tests. The results must be escaped before they are printed. */
public final class CauseFormatter {
    private final Map<String, RowKind> kinds = new HashMap<>();

    /** @param suites those that the tests of the causes belong to */
    public CauseFormatter(List<TestSuite> suites) {
        suites.stream()
                .flatMap(suite -> suite.tests().stream())
                .forEach(row -> row.request().ifPresent(request -> kinds.put(row.name(), request.kind())));
    }

    /** As in a stack trace, which IDEs and terminals turn into a link. */
    public static String name(ChangedCode code) {
        return GrowthFormatter.name(new LargeGrowth.Site(code.className(), code.method(), code.file(), code.line()));
    }

    /** What follows the name of the cause, starting with a space: {@code has changed, and 3 tests that use it cost more}. */
    public String afterName(TestSuite.Cause cause) {
        int rows = cause.tests().size();
        String subject = request(cause)
                .map(name -> name + (rows == 1 ? "" : " and " + PlainText.counted(rows - 1, "other")))
                .orElseGet(() -> tests(cause));
        return " " + verb(cause.code()) + ", and " + subject + (rows == 1 ? " costs" : " cost") + " more";
    }

    /** The first endpoint of the cause, or else its first listener or job. */
    private Optional<String> request(TestSuite.Cause cause) {
        return cause.tests().stream()
                .filter(row -> kinds.containsKey(row.name()))
                .min(Comparator.comparing(row -> !row.descriptor().isEmpty()))
                .map(row -> row.descriptor().isEmpty()
                        ? row.name()
                        : "the " + kinds.get(row.name()).name().toLowerCase(Locale.ROOT) + " " + row.name());
    }

    private static String tests(TestSuite.Cause cause) {
        int tests = cause.tests().size();
        // no test is seen to run a declaration, a resource or a static initialiser
        boolean indirect = cause.indirect().isPresent()
                || cause.code().kind() == CodeChange.Kind.DECLARATION
                || cause.code().kind() == CodeChange.Kind.RESOURCE
                || cause.code().method().equals(Optional.of("<clinit>"));
        return PlainText.counted(tests, "test") + " that "
                + (indirect ? "may depend on it" : tests == 1 ? "uses it" : "use it");
    }

    private static String verb(ChangedCode code) {
        return switch (code.kind()) {
            case CHANGED, LIBRARY, DECLARATION, RESOURCE -> "has changed";
            case ADDED -> "is new";
            case REMOVED -> "was removed";
        };
    }
}
