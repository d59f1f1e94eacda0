package dev.postage.report.compare.suites;

import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.MethodKey;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A test as the build reports it.
 *
 * @param module the name of its module; empty for the root
 * @param name starts with the method's name, such as {@code adds(int)[2]}; anything else for a whole class
 */
public record ReportedTest(String module, String className, String name) {

    /** The classes that a build has to select in order to run these tests. */
    static Set<String> classesOf(Collection<ReportedTest> tests) {
        return tests.stream()
                .flatMap(test -> Stream.of(test.className, test.className.replaceFirst("\\$.*", "")))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Stands for all tests of its class. */
    ReportedTest wholeClass() {
        return new ReportedTest(module, className, "");
    }

    /** Stands for all runs of its method. */
    ReportedTest anyRun() {
        return new ReportedTest(module, className, method());
    }

    /** Its name without arguments or the number of an invocation. */
    String method() {
        return name.replaceFirst("(?s)\\s*[(\\[{].*", "");
    }

    boolean isWholeClass() {
        return name.isEmpty();
    }

    /** Whether it is one of the runs of this row. The rows of dynamic tests all belong to their factory. */
    boolean isRunOf(String rowModule, MethodKey row) {
        return className.equals(row.className()) && includes(rowModule, TestCost.nameOf(row)) && !isWholeClass();
    }

    /** Whether it is one of the runs of the row with this name, or stands for that row's class. */
    boolean includes(String rowModule, String row) {
        if (!module.equals(rowModule) || !row.startsWith(className + ".")) {
            return false;
        }
        String method = row.substring(className.length() + 1).replaceFirst(" -- .*", "");
        return isWholeClass()
                || name.equals(method)
                || (name.startsWith(method) && !Character.isJavaIdentifierPart(name.charAt(method.length())));
    }

    boolean isInClassOf(ReportedTest other) {
        return module.equals(other.module) && className.equals(other.className);
    }

    /** Its name for reports, which is unique in the project. */
    public String label() {
        return (module.isEmpty() ? "" : module + ", ") + className + (name.isEmpty() ? "" : "." + name);
    }
}
