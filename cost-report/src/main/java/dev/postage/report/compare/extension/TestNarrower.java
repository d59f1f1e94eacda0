package dev.postage.report.compare.extension;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Narrows what an execution of Surefire or Failsafe runs. It only adds exclusions, so no test runs that the project
 * leaves out. The parameter {@code test} would replace the project's includes, excludes and suite files.
 */
final class TestNarrower {
    private final Parameters parameters;

    TestNarrower(Parameters parameters) {
        this.parameters = parameters;
    }

    /** Skips all classes but these and their nested ones. A suite file still runs whole. */
    void keepClasses(List<String> classes) throws ReflectiveOperationException {
        // Surefire matches file names, with either separator, and gives '!', '#' and ',' a meaning of their own
        String others = classes.stream()
                .map(name -> name.replaceAll("[^\\w\\p{L}]", "."))
                .collect(joining("|", "%regex[(?:(?:", ")[.$].*)?+.+]"));
        if (!exclude("includedExcludedTests", "getIncludedAndExcludedTests", Collections.singletonList(others))) {
            // before 2.19; the list has the defaults, which any other exclusion replaces
            Optional<Object> own = parameters.call("getExcludeList");
            if (own.isPresent()) {
                List<Object> excludes = new ArrayList<>((List<?>) own.get());
                excludes.add(others);
                parameters.set("excludes", excludes);
            }
        }
    }

    /** Skips these tests, each given as {@code package.Class#method}. Versions before 2.19 cannot, and run them. */
    void skipMethods(List<String> tests) throws ReflectiveOperationException {
        exclude("specificTests", "getSpecificTests", tests);
    }

    /** Extends one of the filters that Surefire derives from its parameters; false if this version has none. */
    private boolean exclude(String field, String getter, List<String> patterns) throws ReflectiveOperationException {
        Optional<Object> filter = parameters.call(getter);
        if (!filter.isPresent() || !filter.get().getClass().getSimpleName().equals("TestListResolver")) {
            return false;
        }
        // a filter prints as the list of patterns that it can be made from
        String all = filter.get() + ",!" + String.join(",!", patterns);
        parameters.set(
                field, filter.get().getClass().getConstructor(String.class).newInstance(all));
        return true;
    }
}
