package dev.postage.report.compare.extension.gradle;

import dev.postage.report.compare.extension.shared.Exchange;
import java.io.File;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.gradle.api.Action;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.execution.TaskExecutionGraph;
import org.gradle.api.invocation.Gradle;
import org.gradle.api.logging.LogLevel;
import org.gradle.api.logging.Logging;
import org.gradle.api.tasks.testing.Test;
import org.gradle.internal.deprecation.DeprecationLogger;

/** The running build, and the ways in which Postage takes part in it. */
final class GradleBuild {

    private final Gradle gradle;
    private final boolean inPlace = Exchange.isSet("in-place");

    /** The paths of the test tasks that cannot be configured. */
    private final Set<String> unusable = ConcurrentHashMap.newKeySet();

    GradleBuild(Gradle gradle) {
        this.gradle = gradle;
    }

    Gradle gradle() {
        return gradle;
    }

    Project root() {
        return gradle.getRootProject();
    }

    boolean isInPlace() {
        return inPlace;
    }

    /** Waits for the listeners that build scripts add, which may still disable a task. */
    void whenPlanned(Action<TaskExecutionGraph> step) {
        gradle.projectsEvaluated(evaluated -> gradle.getTaskGraph().whenReady(step));
    }

    @SuppressWarnings("deprecation") // in favour of the configuration cache, which is off
    void whenFinished(Runnable step) {
        gradle.buildFinished(result -> guard(step));
    }

    /** Runs a step before the other actions of a task. */
    void whenStarted(Task task, Runnable step) {
        task.doFirst(new TaskStep(() -> guard(step)));
    }

    /**
     * Runs a step of the init script. In place, neither an error nor a deprecated call of ours may show in the team's
     * build, or fail it.
     */
    void guard(Runnable step) {
        if (!inPlace) {
            step.run();
            return;
        }
        try {
            DeprecationLogger.whileDisabled(step);
        } catch (Exception | LinkageError e) {
            Projects.report(root(), "uncounted", "Postage's init script failed with " + e);
        }
    }

    void warn(String text) {
        Logging.getLogger(GradleBuild.class).log(inPlace ? LogLevel.INFO : LogLevel.WARN, text);
    }

    /**
     * One task for each set of test classes, starting with {@code test}. A second one, as for another JDK, would
     * overwrite the results of the first.
     */
    List<Test> testTasks(Project project) {
        List<String> names =
                new ArrayList<>(project.getTasks().withType(Test.class).getNames());
        names.sort(Comparator.comparing(name -> name.equals("test") ? "" : name));
        Set<File> seen = new HashSet<>();
        List<Test> tests = new ArrayList<>();
        for (String name : names) {
            Test test = configured(project, name).orElse(null);
            boolean runs = test != null && test.getEnabled() && test.getTestClassesDirs() != null;
            if (runs && seen.addAll(test.getTestClassesDirs().getFiles())) {
                tests.add(test);
            }
        }
        return tests;
    }

    /** Asking for a lazy task configures it, which may fail unless the user has prepared for that task. */
    private Optional<Test> configured(Project project, String name) {
        String path = project.absoluteProjectPath(name);
        if (unusable.contains(path)) {
            return Optional.empty();
        }
        try {
            return Optional.of((Test) project.getTasks().named(name).get());
        } catch (RuntimeException e) {
            if (name.equals("test")) {
                throw e;
            }
            unusable.add(path);
            warn("Postage leaves out the task " + name + ": " + e);
            return Optional.empty();
        }
    }
}
