package dev.postage.report.compare.suites;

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

    /** Whether it is one of the runs of this row. The rows of dynamic tests all belong to their factory. */
    boolean isRunOf(String rowModule, MethodKey row) {
        if (!module.equals(rowModule) || !className.equals(row.className())) {
            return false;
        }
        String method = row.name().replaceFirst(" -- .*", "");
        return name.equals(method)
                || (name.startsWith(method) && !Character.isJavaIdentifierPart(name.charAt(method.length())));
    }

    boolean isInClassOf(ReportedTest other) {
        return module.equals(other.module) && className.equals(other.className);
    }

    /** Its name for reports, which is unique in the project. */
    String label() {
        return (module.isEmpty() ? "" : module + ", ") + className + (name.isEmpty() ? "" : "." + name);
    }
}
