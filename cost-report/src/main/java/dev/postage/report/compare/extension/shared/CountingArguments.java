package dev.postage.report.compare.extension.shared;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** The JVM arguments with which tests are counted. */
public final class CountingArguments {

    /** The oldest release of Java on which the agent runs. */
    public static final int OLDEST_JAVA = 17;

    private CountingArguments() {}

    /** Whether an execution or task of the user's own build needs the agent, since no earlier run has counted it. */
    public static boolean areWanted(File module, String execution) {
        return Exchange.isSet("agent") && !Exchange.lists("counted", module, execution);
    }

    /** Returns the {@code -javaagent} argument for a module's tests, and reports where their counts go. */
    public static String agentFor(File module) {
        Path counts = Exchange.scratch(module, "counts");
        Exchange.report(module, "counts", counts);
        return Exchange.value("agent").replace("{counts}", escaped(counts.toString()));
    }

    /** Continues that argument, for a folder or jar of a module that only tests use. */
    public static String scaffolding(File entry) {
        return ",scaffolding=" + escaped(entry.getPath());
    }

    private static String escaped(String value) {
        return value.replace(",", ",,");
    }

    /** Whether there is a class at or below this path. A module without main classes has no scaffolding. */
    public static boolean hasClasses(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.getName().matches("[^-]+\\.class")
                : Arrays.stream(children).anyMatch(CountingArguments::hasClasses);
    }

    /** The options that tests need once they have lost this version of JaCoCo's agent, which may be null. */
    public static List<String> inPlaceOfJacoco(Object version) {
        boolean old = String.valueOf(version).matches(Exchange.value("old-jacoco"));
        return old ? Exchange.setting("old-jacoco-options") : Collections.emptyList();
    }
}
