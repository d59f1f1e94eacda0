package dev.postage.report.compare.extension;

import java.io.File;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.apache.maven.model.Resource;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;
import org.apache.maven.toolchain.Toolchain;

/** Reports the folders and JDKs of a module, as its POM and its plugins have set them. */
final class ModuleReporter {
    private final MavenProject module;

    ModuleReporter(MavenProject module) {
        this.module = module;
    }

    /** Call this after the build, because plugins add resource folders while it runs. */
    void reportModel() {
        report("main-classes", module.getBuild().getOutputDirectory());
        report("test-classes", module.getBuild().getTestOutputDirectory());
        module.getTestResources().stream()
                .map(Resource::getDirectory)
                .filter(folder ->
                        module.getResources().stream().noneMatch(main -> Objects.equals(main.getDirectory(), folder)))
                .forEach(folder -> report("test-resources", folder));
    }

    /** Call this before Postage changes the parameters. */
    void reportExecution(MojoExecution execution, Parameters parameters) throws ReflectiveOperationException {
        boolean main = execution.getGoal().equals("compile");
        String classes = main ? "main-classes" : "test-classes";
        switch (execution.getArtifactId()) {
            case "maven-compiler-plugin":
                report(classes, parameters.get("outputDirectory"));
                String javac = parameters.get("fork").equals("true") ? parameters.get("executable") : "";
                report("jdk", jdk(javac, parameters).orElse(System.getProperty("java.home")));
                break;
            case "kotlin-maven-plugin":
                report(classes, parameters.get(main ? "output" : "testOutput"));
                break;
            case "maven-surefire-plugin":
            case "maven-failsafe-plugin":
                report("test-classes", parameters.get("testClassesDirectory"));
                jdk(parameters.get("jvm"), parameters).ifPresent(home -> report("jdk", home));
                break;
            default:
                break;
        }
    }

    /** The home of the plugin's own executable, or else of its toolchain. */
    private static Optional<String> jdk(String executable, Parameters parameters) {
        try {
            Optional<String> tool = executable.isEmpty()
                    ? parameters
                            .call("getToolchain")
                            .filter(Toolchain.class::isInstance)
                            .map(toolchain -> ((Toolchain) toolchain).findTool("java"))
                    : Optional.of(new File(executable).getCanonicalPath());
            return tool.map(File::new).map(File::getParentFile).map(File::getParent);
        } catch (ReflectiveOperationException | IOException missing) {
            // the plugin reports a missing JDK itself, unless it is skipped and needs none
            return Optional.empty();
        }
    }

    private void report(String key, String folder) {
        if (folder != null && !folder.isEmpty()) {
            Exchange.report(module, key, folder);
        }
    }
}
