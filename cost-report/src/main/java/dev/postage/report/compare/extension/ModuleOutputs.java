package dev.postage.report.compare.extension;

import dev.postage.report.compare.extension.shared.Exchange;
import java.io.File;
import java.util.Objects;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.MavenProjectHelper;

/**
 * The files that a module's steps have registered with Maven. Later steps and other modules need them, also in a run
 * that leaves those steps out.
 */
final class ModuleOutputs {
    private static final String KEY = "made";

    private final MavenProject module;

    ModuleOutputs(MavenProject module) {
        this.module = module;
    }

    void report() {
        report("pom", module.getFile());
        report("artifact", module.getArtifact().getFile());
        module.getCompileSourceRoots().forEach(folder -> report("sources", new File(folder)));
        module.getTestCompileSourceRoots().forEach(folder -> report("test-sources", new File(folder)));
        for (Artifact attached : module.getAttachedArtifacts()) {
            if (attached.getFile() != null) {
                Exchange.report(
                        module.getBasedir(),
                        KEY,
                        "attached",
                        attached.getFile(),
                        attached.getType(),
                        classifierOf(attached));
            }
        }
    }

    private void report(String kind, File file) {
        if (file != null) {
            Exchange.report(module.getBasedir(), KEY, kind, file);
        }
    }

    /** Registers the files of the earlier runs, except for the temporary ones. */
    void restore(MavenProjectHelper helper) {
        for (String[] row : Exchange.rows(KEY, module.getBasedir())) {
            File file = new File(row[1]);
            if (!file.exists()) {
                continue;
            }
            switch (row[0]) {
                case "pom":
                    module.setPomFile(file);
                    break;
                case "artifact":
                    module.getArtifact().setFile(file);
                    break;
                case "sources":
                    module.addCompileSourceRoot(file.getPath());
                    break;
                case "test-sources":
                    module.addTestCompileSourceRoot(file.getPath());
                    break;
                default:
                    attach(helper, file, row[2], row[3]);
                    break;
            }
        }
    }

    /** Maven 4 has already attached the POM for consumers. */
    private void attach(MavenProjectHelper helper, File file, String type, String classifier) {
        for (Artifact attached : module.getAttachedArtifacts()) {
            if (attached.getType().equals(type) && classifierOf(attached).equals(classifier)) {
                return;
            }
        }
        helper.attachArtifact(module, type, classifier.isEmpty() ? null : classifier, file);
    }

    private static String classifierOf(Artifact artifact) {
        return Objects.toString(artifact.getClassifier(), "");
    }
}
