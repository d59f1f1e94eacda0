package dev.postage.report.compare.builds;

import java.io.Serial;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Knows the goals and tasks that act outside the machine. A build in place may have to run twice, and the base is built
 * with the same arguments, so it must have none of them.
 */
public final class OutsideEffects {
    /**
     * Matches a Maven phase, a goal with or without its plugin, or a Gradle task with or without its project. The init
     * script judges the tasks for one repository by its address.
     */
    static final Pattern STEP = Pattern.compile("(?!.*(To\\w*(Local|Test)|PublicationTo\\w+Repository|Jar$))(.*:)?("
            + "(deploy|publish|upload|push)([A-Z-][\\w-]*)?|[\\w-]+(Deploy|Publish|Upload|Push|-deploy|-publish|-push)"
            + "|release|closeAndRelease\\w*|jreleaser\\w*Release|jib|sonar|sonarqube|coveralls(Jacoco)?"
            + "|release:(prepare|perform)|jreleaser:(full-)?release|jib:build|coveralls:report)");

    /** The word after one of these names a module, profile, file or test, or a task that does not run. */
    private static final Pattern OPTION_WITH_VALUE = Pattern.compile("-([PDfsxp]|pl|rf)"
            + "|--(projects|activate-profiles|define|file|settings|resume-from|exclude-task|project-dir|tests)");

    private OutsideEffects() {}

    /** A build has such a step, which has not run. This is an error of usage. */
    public static final class RefusedException extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1L;

        RefusedException(String step) {
            super("--in-place does not run '" + step + "', because it has effects outside this machine, and Postage may"
                    + " have to run your build twice. Run it in a later step of the job");
        }
    }

    /** @throws RefusedException if one of a build's arguments is such a step */
    static void refuseIn(List<String> arguments) {
        String previous = "";
        for (String word : arguments) {
            if (!word.startsWith("-")
                    && !OPTION_WITH_VALUE.matcher(previous).matches()
                    && STEP.matcher(word).matches()) {
                throw new RefusedException(word);
            }
            previous = word;
        }
    }
}
