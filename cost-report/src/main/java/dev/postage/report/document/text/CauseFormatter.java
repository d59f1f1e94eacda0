package dev.postage.report.document.text;

import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.document.ChangedCode;
import dev.postage.report.document.TestSuite;
import java.util.Optional;

/** Formats the changes in the code that explain the growth of a suite's tests. The results must be escaped before they are printed. */
public final class CauseFormatter {
    private CauseFormatter() {}

    /** As in a stack trace, which IDEs and terminals turn into a link. */
    public static String name(ChangedCode code) {
        String line = code.line().map(number -> ":" + number).orElse("");
        return code.className()
                + code.method().map(method -> "." + method).orElse("")
                + code.file().map(file -> "(" + file + line + ")").orElse("");
    }

    /** What follows the name of the cause, starting with a space: {@code has changed, and 3 tests that use it cost more}. */
    public static String afterName(TestSuite.Cause cause) {
        int tests = cause.tests().size();
        // no test is seen to run a declaration or a static initialiser
        boolean indirect = cause.code().kind() == CodeChange.Kind.DECLARATION
                || cause.code().method().equals(Optional.of("<clinit>"));
        String link = indirect ? "may depend on it" : tests == 1 ? "uses it" : "use it";
        if (cause.tests().stream().anyMatch(test -> test.descriptor().isEmpty())) {
            // endpoints have short names, and are no tests
            String endpoint = cause.tests().stream()
                    .filter(test -> test.descriptor().isEmpty())
                    .findFirst()
                    .orElseThrow()
                    .name();
            return " " + verb(cause.code()) + ", and " + endpoint
                    + (tests == 1 ? " costs" : " and " + PlainText.counted(tests - 1, "other") + " cost") + " more";
        }
        return " " + verb(cause.code()) + ", and " + PlainText.counted(tests, "test") + " that " + link
                + (tests == 1 ? " costs" : " cost") + " more";
    }

    private static String verb(ChangedCode code) {
        return switch (code.kind()) {
            case CHANGED, LIBRARY, DECLARATION -> "has changed";
            case ADDED -> "is new";
            case REMOVED -> "was removed";
        };
    }
}
