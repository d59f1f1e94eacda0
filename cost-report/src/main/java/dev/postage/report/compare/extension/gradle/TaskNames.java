package dev.postage.report.compare.extension.gradle;

import java.util.regex.Pattern;

/** What the name of a task says about its job. */
final class TaskNames {

    private static final Pattern CHECKS = Pattern.compile("(checkstyle|pmd|spotbugs|codenarc|spotless|detekt"
            + "|animalsniffer|rewrite(Dry)?Run|license(Format|Main|Test)|(check|update|apply)Licenses?|(runK|k)tlint"
            + "|ktfmt|lintKotlin|scalafmt|(verifyG|g)oogleJavaFormat|format(Main|Test|Kotlin)|checkFormat)([A-Z].*)?");

    private TaskNames() {}

    /** Whether a task checks or tidies, and makes nothing that a test could use. */
    static boolean checks(String name) {
        return CHECKS.matcher(name).matches();
    }

    static boolean compiles(String name) {
        return name.matches("compile[A-Z].*");
    }

    /**
     * Whether a task reads source files. Unlike {@link #compiles}, this includes the annotation processors of Kotlin.
     */
    static boolean readsSources(String name) {
        return name.matches("(compile|kapt|ksp).*");
    }

    static boolean fillsClassFolders(String name) {
        return name.matches("(?i).*(classes|resources)");
    }

    /** Whether a task ends or removes something that another task has started. */
    static boolean stops(String name) {
        return name.matches("(?i).*(stop|down|remove|kill|clean).*");
    }

    /** The application plugin's {@code startScripts} only writes files. */
    static boolean startsServer(String name) {
        return name.matches("start([A-Z].*)?|.*(Start|Up)([A-Z].*)?") && !name.endsWith("Scripts");
    }

    /** Unlike {@link #stops}, this excludes the tasks that delete files. */
    static boolean stopsServer(String name) {
        return name.matches("(stop|kill|shutdown)([A-Z].*)?|.*(Stop|Down|Shutdown)([A-Z].*)?");
    }

    static boolean sends(String name) {
        return name.matches("(deploy|publish|upload|push)([A-Z].*)?");
    }

    static boolean buildsImage(String name) {
        return name.matches("jib(Docker)?(Build)?|bootBuildImage|docker(Build|Tag|Push).*|build\\w*Image");
    }
}
