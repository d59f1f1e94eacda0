package dev.postage.maven;

import dev.postage.plugin.BuildDescription;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.maven.model.Resource;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** Reads a module's class folders and test resources from Maven's model. */
record ModuleFolders(MavenProject module) {
    /** Includes the resource folders that plugins have added so far. */
    BuildDescription describe() {
        List<File> resources =
                new ArrayList<>(folders(module.getTestResources().stream().map(Resource::getDirectory)));
        resources.removeAll(folders(module.getResources().stream().map(Resource::getDirectory)));
        return new BuildDescription(
                module.getBasedir(),
                new File(module.getBuild().getDirectory()),
                compiledBy("compile", module.getBuild().getOutputDirectory()),
                compiledBy("testCompile", module.getBuild().getTestOutputDirectory()),
                List.of(),
                resources);
    }

    private List<File> compiledBy(String goal, String standard) {
        Stream<String> configured = Stream.ofNullable(
                        module.getPlugin("org.apache.maven.plugins:maven-compiler-plugin"))
                .flatMap(plugin -> plugin.getExecutions().stream())
                .filter(execution -> execution.getGoals().contains(goal))
                .map(execution ->
                        execution.getConfiguration() instanceof Xpp3Dom dom ? dom.getChild("outputDirectory") : null)
                .filter(Objects::nonNull)
                .map(Xpp3Dom::getValue);
        return folders(Stream.concat(Stream.of(standard), configured));
    }

    private List<File> folders(Stream<String> names) {
        return names.filter(Objects::nonNull)
                .map(module.getBasedir().toPath()::resolve)
                .map(Path::toFile)
                .toList();
    }
}
