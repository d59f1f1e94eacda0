package dev.postage.report.cli.releases;

import java.nio.file.Path;
import java.util.List;

/**
 * The agent in the test JVMs of a build.
 *
 * @param jar an absolute path
 * @param classCache a file in an existing folder, which all modules and commits share
 * @param longTimeouts whether the timeouts of tests are extended
 */
public record SuiteAgent(Path jar, Path classCache, boolean longTimeouts) {
    /** Instrumented methods have larger frames. Only for builds that set no stack size themselves. */
    static final String STACK_SIZE = "-Xss8m";

    /** Optimising instrumented code that is only warm takes longer than it saves. The build plugins pass the same. */
    static final List<String> JIT_OPTIONS = List.of(
            "-XX:Tier4InvocationThreshold=500000",
            "-XX:Tier4MinInvocationThreshold=60000",
            "-XX:Tier4CompileThreshold=1500000",
            "-XX:Tier4BackEdgeThreshold=4000000");

    /** Where a module's counts go, relative to its folder. */
    private static final String COUNTS = ".postage-counts";

    /** The folder to which the module's test JVMs write their counts; it does not exist if none was started. */
    public static Path counts(BuiltModule module) {
        return module.folder().resolve(COUNTS);
    }

    /** @param moduleFolder a placeholder for the module's folder, which the build replaces */
    String argument(String moduleFolder) {
        return "-javaagent:" + jar + "=out=" + moduleFolder + "/" + COUNTS + "/{pid}.counts,woven="
                + classCache.toString().replace(",", ",,") + (longTimeouts ? ",timeouts=long" : "");
    }
}
