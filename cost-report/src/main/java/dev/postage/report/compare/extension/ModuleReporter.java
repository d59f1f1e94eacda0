package dev.postage.report.compare.extension;

import dev.postage.report.compare.extension.shared.Exchange;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.maven.model.Build;
import org.apache.maven.model.Resource;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.project.MavenProject;
import org.apache.maven.toolchain.Toolchain;

/** Reports the folders and JDKs of a module, and keeps a copy of the build from writing to folders outside it. */
final class ModuleReporter {
    /** Stops the build. The user gets Postage's own message instead. */
    static final String OUTSIDE = "The build's classes are outside the checkout";

    private final MavenProject module;

    ModuleReporter(MavenProject module) {
        this.module = module;
    }

    /** Whether the POM's output folders are in the checkout. The first that is not is reported. */
    boolean buildsInCheckout() {
        Build build = module.getBuild();
        return Stream.of(build.getDirectory(), build.getOutputDirectory(), build.getTestOutputDirectory())
                .allMatch(this::isInCheckout);
    }

    /** A plugin may be told to put its jar where the user's own build has put theirs, such as a server's folder. */
    void keepOutputInCheckout(Parameters parameters) throws ReflectiveOperationException {
        for (String name : Arrays.asList("outputDirectory", "outputFile", "webappDirectory", "assembleDirectory")) {
            Object output = parameters.value(name).orElse(null);
            boolean isPath = output instanceof File || output instanceof Path || output instanceof String;
            if (isPath && isOutside(output.toString())) {
                File inside = new File(module.getBuild().getDirectory(), new File(output.toString()).getName());
                if (output instanceof Path) {
                    parameters.set(name, inside.toPath());
                } else {
                    parameters.set(name, output instanceof File ? inside : inside.getPath());
                }
                report("left-out", "writing to " + output);
            }
        }
        // each artifact that the dependency plugin copies may have a folder of its own
        Object items = parameters.value("artifactItems").orElse(null);
        if (items instanceof List) {
            for (Object item : (List<?>) items) {
                keepOutputInCheckout(new Parameters(item));
            }
        }
    }

    private boolean isInCheckout(String folder) {
        boolean inside = Exchange.isSet("in-place") || !isOutside(folder);
        if (!inside) {
            report("outside", folder);
        }
        return inside;
    }

    private boolean isOutside(String path) {
        return Exchange.isOutsideCheckout(
                Exchange.folderOf(module.getBasedir()).resolve(path).toFile());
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

    /**
     * Call this before Postage changes the parameters.
     *
     * @throws MojoExecutionException if the plugin would write or test classes outside the checkout
     */
    void reportExecution(MojoExecution execution, Parameters parameters)
            throws ReflectiveOperationException, MojoExecutionException {
        boolean main = execution.getGoal().equals("compile");
        String classes = main ? "main-classes" : "test-classes";
        switch (execution.getArtifactId()) {
            case "maven-compiler-plugin":
                report(classes, inCheckout(parameters.get("outputDirectory")));
                String javac = parameters.get("fork").equals("true") ? parameters.get("executable") : "";
                report("jdk", jdk(javac, parameters).orElse(System.getProperty("java.home")));
                break;
            case "kotlin-maven-plugin":
                report(classes, inCheckout(parameters.get(main ? "output" : "testOutput")));
                break;
            case "maven-surefire-plugin":
            case "maven-failsafe-plugin":
                inCheckout(parameters.get("classesDirectory"));
                report("test-classes", inCheckout(parameters.get("testClassesDirectory")));
                jdk(parameters.get("jvm"), parameters).ifPresent(home -> report("jdk", home));
                break;
            default:
                break;
        }
    }

    private String inCheckout(String folder) throws MojoExecutionException {
        if (!isInCheckout(folder)) {
            throw new MojoExecutionException(OUTSIDE);
        }
        return folder;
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
            Exchange.report(module.getBasedir(), key, folder);
        }
    }
}
