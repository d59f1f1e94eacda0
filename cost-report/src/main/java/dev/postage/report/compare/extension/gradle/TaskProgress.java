package dev.postage.report.compare.extension.gradle;

import dev.postage.report.compare.extension.shared.Exchange;
import dev.postage.report.compare.extension.shared.Reachable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gradle.api.Task;
import org.gradle.api.execution.TaskExecutionGraph;
import org.gradle.api.tasks.TaskState;
import org.gradle.api.tasks.testing.Test;
import org.gradle.api.tasks.testing.TestReport;
import org.gradle.testing.jacoco.tasks.JacocoReportBase;

/** Reports the tasks that the user's own build finishes, and leaves out those that an earlier run has finished. */
final class TaskProgress {

    private TaskProgress() {}

    static void follow(GradleBuild build, TaskExecutionGraph graph) {
        List<Task> tasks = graph.getAllTasks();
        Set<Task> repeated = repeated(graph);
        for (Task task : tasks) {
            if (hasFinished(task) && !repeated.contains(task)) {
                // if it were disabled, a publication would lack its signatures or metadata
                task.setActions(new ArrayList<>());
            }
        }
        build.whenFinished(() -> tasks.forEach(TaskProgress::report));
    }

    /** The tests that have yet to pass, their servers, and the reports that only read what tests have left. */
    private static Set<Task> repeated(TaskExecutionGraph graph) {
        Set<Task> tests = new HashSet<>();
        Set<Task> repeated = new HashSet<>();
        for (Task task : graph.getAllTasks()) {
            if (task instanceof Test && (!hasFinished(task) || Projects.isListed("failed", task.getProject()))) {
                tests.add(task);
            } else if (task instanceof JacocoReportBase || task instanceof TestReport) {
                repeated.add(task);
            }
        }
        repeated.addAll(tests);
        repeated.addAll(servers(graph, tests));
        return repeated;
    }

    /** The tasks that start the servers of these tests, fill them and stop them. */
    private static Set<Task> servers(TaskExecutionGraph graph, Set<Task> tests) {
        Set<Task> needed = Reachable.from(tests, graph::getDependencies);
        Set<Task> stoppers = new HashSet<>();
        for (Task task : graph.getAllTasks()) {
            if (TaskNames.stopsServer(task.getName()) && hasFinished(task)) {
                stoppers.add(task);
            }
        }
        Set<Task> servers = new HashSet<>();
        // each task comes after its dependencies
        for (Task task : graph.getAllTasks()) {
            boolean starts = TaskNames.startsServer(task.getName()) && (needed.contains(task) || !stoppers.isEmpty());
            boolean fills = needed.contains(task)
                    && !(task instanceof Test)
                    && !Collections.disjoint(graph.getDependencies(task), servers);
            if ((starts || fills) && !TaskNames.sends(task.getName())) {
                servers.add(task);
            }
        }
        if (!servers.isEmpty()) {
            servers.addAll(stoppers);
        }
        return servers;
    }

    private static boolean hasFinished(Task task) {
        return Exchange.lists("finished", task.getProject().getProjectDir(), task.getName());
    }

    /**
     * A skipped task may have waited for the tests to pass. One that was up to date has finished: {@code clean} would
     * now delete what the others have made.
     */
    private static void report(Task task) {
        TaskState state = task.getState();
        if (state.getExecuted() && state.getFailure() == null && (state.getUpToDate() || !state.getSkipped())) {
            Projects.report(task.getProject(), "finished", task.getName());
        }
    }
}
