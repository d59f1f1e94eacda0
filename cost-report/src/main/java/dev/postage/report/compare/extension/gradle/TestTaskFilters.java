package dev.postage.report.compare.extension.gradle;

import dev.postage.report.compare.extension.shared.Exchange;
import dev.postage.report.compare.extension.shared.ShardFilter;
import java.util.HashSet;
import java.util.Set;
import org.gradle.api.tasks.testing.Test;
import org.gradle.api.tasks.testing.testng.TestNGOptions;

/** Narrows what a test task runs. It only adds exclusions, so no test runs that the project leaves out. */
final class TestTaskFilters {

    private TestTaskFilters() {}

    static void allowNoTests(Test test) {
        test.getFilter().setFailOnNoMatchingTests(false);
        if (test.hasProperty("failOnNoDiscoveredTests")) {
            test.setProperty("failOnNoDiscoveredTests", false);
        }
    }

    /** Keeps the tests that a run in a copy is asked for, with their nested classes. */
    static void keepRequested(Test test) {
        // by file, because a filter on names misses nested classes that a test inherits
        Set<String> files = new HashSet<>();
        Exchange.setting("classes")
                .forEach(name -> files.add(name.replace('.', '/').replaceFirst("\\$.*", "")));
        if (!files.isEmpty()) {
            test.exclude(file ->
                    !file.isDirectory() && !files.contains(file.getPath().replaceFirst("(\\$.*)?\\.class$", "")));
        }
        if (Exchange.isSet("shard")) {
            keepShard(test, /* covered= */ false);
        }
        for (String excluded : Exchange.setting("excluded")) {
            test.getFilter().excludeTestsMatching(excluded.replace('#', '.'));
        }
    }

    /**
     * A suite file runs whole, in the first shard, and so does a project with a coverage rule.
     *
     * @param covered whether such a rule of this run needs the project's tests
     */
    static void keepShard(Test test, boolean covered) {
        ShardFilter shard = ShardFilter.requested();
        boolean unsplit = covered || Projects.isListed("unsplit", test.getProject());
        if (unsplit) {
            Projects.report(test.getProject(), "unsplit", "");
        }
        if (unsplit || hasSuiteFile(test)) {
            test.onlyIf(task -> shard.isFirst());
        } else if (!Exchange.isSet("classes")) {
            test.exclude(file -> !file.isDirectory() && !shard.contains(file.getName()));
        }
    }

    private static boolean hasSuiteFile(Test test) {
        if (!(test.getOptions() instanceof TestNGOptions)) {
            return false;
        }
        TestNGOptions options = (TestNGOptions) test.getOptions();
        return !options.getSuiteXmlFiles().isEmpty() || GroovyProperties.get(options, "suiteXmlBuilder") != null;
    }
}
