package dev.postage.report.compare.extension;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.postage.report.compare.extension.shared.Exchange;
import dev.postage.report.compare.extension.shared.Reachable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Build;
import org.apache.maven.model.ConfigurationContainer;
import org.apache.maven.model.Resource;
import org.apache.maven.project.MavenProject;

/** The modules of a build, and which of them use each other. */
final class Reactor {
    private final List<MavenProject> modules;
    private final Map<MavenProject, List<MavenProject>> used = new HashMap<>();

    Reactor(MavenSession session) {
        modules = session.getProjects();
        for (MavenProject module : modules) {
            List<MavenProject> upstream = session.getProjectDependencyGraph().getUpstreamProjects(module, true);
            String settings = settings(module.getBuild());
            used.put(module, matching(other -> upstream.contains(other) || isNamedIn(settings, other)));
        }
    }

    /**
     * Whether the settings mention a module. Maven's own graph lacks shared source folders, annotation processors and
     * unpacked jars.
     */
    private static boolean isNamedIn(String settings, MavenProject module) {
        return settings.contains(">" + module.getArtifactId() + "<")
                || settings.contains(module.getBasedir().getName() + "/src")
                || settings.contains(module.getBasedir().getName() + "/target");
    }

    private static String settings(Build build) {
        Stream<String> plugins = build.getPlugins().stream()
                .flatMap(plugin ->
                        Stream.<ConfigurationContainer>concat(Stream.of(plugin), plugin.getExecutions().stream()))
                .map(container -> String.valueOf(container.getConfiguration()));
        Stream<String> resources = Stream.concat(build.getResources().stream(), build.getTestResources().stream())
                .map(Resource::getDirectory);
        return Stream.of(plugins, resources, Stream.of(build.getSourceDirectory(), build.getTestSourceDirectory()))
                .flatMap(texts -> texts)
                .collect(joining("\n"))
                .replace('\\', '/');
    }

    /** In the order of the build. */
    List<MavenProject> matching(Predicate<MavenProject> condition) {
        return modules.stream().filter(condition).collect(toList());
    }

    /** The modules in these folders and those that use them; all, unless each folder holds a module with code. */
    List<MavenProject> reachedFrom(List<String> folders) {
        List<MavenProject> changed = matching(module ->
                folders.contains(Exchange.folderOf(module.getBasedir()).toString())
                        && !module.getPackaging().equals("pom"));
        if (changed.isEmpty() || changed.size() < folders.size()) {
            return modules;
        }
        Set<MavenProject> reached = Reachable.from(
                changed, known -> matching(other -> used.get(other).contains(known)));
        return matching(reached::contains);
    }

    /** Returns the given modules and the modules that they use. */
    List<MavenProject> neededFor(List<MavenProject> tested) {
        return matching(Reachable.from(tested, used::get)::contains);
    }
}
