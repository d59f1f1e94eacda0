package dev.postage.report.compare.extension.gradle;

import static java.util.stream.Collectors.toList;

import dev.postage.report.compare.extension.shared.Exchange;
import dev.postage.report.compare.extension.shared.Reachable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gradle.api.Project;
import org.gradle.api.Task;
import org.gradle.api.execution.TaskExecutionGraph;
import org.gradle.api.tasks.compile.AbstractCompile;
import org.gradle.api.tasks.javadoc.Javadoc;
import org.gradle.api.tasks.testing.Test;
import org.gradle.testing.jacoco.tasks.JacocoReportBase;

/** Picks the tasks that the tests need. Any other could publish the copy's code over that of the user's own build. */
final class NeededTasks {

    private NeededTasks() {}

    /** Also reports the tasks that the user has named, and that are left out. */
    static Set<Task> in(TaskExecutionGraph graph, Project root, List<String> given) {
        List<Task> named = graph.getAllTasks().stream()
                .filter(task -> isNamed(task, given))
                .collect(toList());
        List<Task> wanted = beforeCompilers(graph);
        // a task that the user names before any that compiles has no code to publish, and may prepare the tests
        wanted.retainAll(named);
        // the graph does not show that an artifact transform needs the jar or the classes of a project
        Set<String> used = new HashSet<>();
        root.getAllprojects().forEach(project -> used.addAll(Projects.usedProjects(project, configuration -> true)));
        for (Task task : graph.getAllTasks()) {
            boolean isUsed =
                    used.contains(task.getProject().getPath()) && task.getName().matches("jar|classes|compileJava");
            if (isUsed || task instanceof Test || task.getName().equals(TaskArguments.DESCRIBE)) {
                wanted.add(task);
            }
        }
        Set<Task> needed = Reachable.from(wanted, task -> neededBy(task, graph));
        for (Task task : named) {
            if (TaskNames.stops(task.getName())) {
                needed.add(task);
            } else if (!needed.contains(task) && !task.getActions().isEmpty()) {
                Projects.report(task.getProject(), "left-out", task.getPath());
            }
        }
        needed.removeIf(NeededTasks::isCheck);
        return needed;
    }

    private static boolean isNamed(Task task, List<String> given) {
        return given.contains(task.getName())
                || given.contains(task.getPath())
                || given.contains(task.getPath().substring(1));
    }

    /** None if nothing is compiled. */
    private static List<Task> beforeCompilers(TaskExecutionGraph graph) {
        List<Task> early = new ArrayList<>();
        for (Task task : graph.getAllTasks()) {
            if (compiles(task)) {
                return early;
            }
            early.add(task);
        }
        return new ArrayList<>();
    }

    private static List<Task> neededBy(Task task, TaskExecutionGraph graph) {
        List<Task> needed = new ArrayList<>();
        if (graph.hasTask(task) && !Publishing.isDoneBy(task)) {
            needed.addAll(graph.getDependencies(task));
            // what follows a compiler may edit its classes, and what the tests have started must be stopped
            boolean makesClasses = compiles(task) || TaskNames.fillsClassFolders(task.getName());
            for (Task finalizer : task.getFinalizedBy().getDependencies(task)) {
                if (makesClasses || TaskNames.stops(finalizer.getName())) {
                    needed.add(finalizer);
                }
            }
        }
        return needed;
    }

    private static boolean compiles(Task task) {
        return task instanceof AbstractCompile || TaskNames.compiles(task.getName());
    }

    /** Whether a task is only a check or a report. A scenario may run a distribution that contains the Javadoc. */
    private static boolean isCheck(Task task) {
        if (task instanceof JacocoReportBase) {
            return true;
        }
        boolean optional =
                TaskNames.checks(task.getName()) || (task instanceof Javadoc && !Exchange.isSet("scenarios"));
        return optional && !(task instanceof Test) && !Exchange.isSet("plain");
    }
}
