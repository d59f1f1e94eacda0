package dev.postage.report.upgrade.libraries;

import dev.postage.report.compare.tools.ExternalTool;
import dev.postage.report.compare.tools.Maven;
import dev.postage.report.document.text.XmlEscaper;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.files.libraries.Library;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Has Maven resolve dependencies, by writing a POM that declares them.
 *
 * @param folder for that POM and Maven's answer
 */
record DependencyResolver(Maven maven, Path folder, Cleanup cleanup) {
    private static final List<Library> EVERYTHING = List.of(new Library("*", "*", ""));

    /**
     * What Maven found.
     *
     * @param files in class path order; empty if it failed
     * @param result how it ended
     */
    record Resolution(List<Jar> files, ExternalTool.Output result) {
        boolean succeeded() {
            return result.exitCode() == 0;
        }

        /** Whether resolving failed because the repositories answered, but lack a file. */
        boolean lacksFile() {
            return !succeeded() && Maven.lacksFile(result.text());
        }

        /** Whether resolving failed because the POM of this release is missing. */
        boolean lacks(Dependency release) {
            Library library = release.library();
            return lacksFile()
                    && result.text().contains(library.group() + ":" + library.artifact() + ":pom:" + release.version());
        }

        /** Whether resolving failed because no BOM gives this dependency a version. */
        boolean lacksVersion(Dependency dependency) {
            Library library = dependency.library();
            return result.text().contains(".version' for " + library.group() + ":" + library.artifact() + ":jar");
        }

        /** The files, or an exception that says why {@code wanted} is not available. */
        List<Jar> required(Object wanted) throws LaunchException {
            if (!succeeded()) {
                throw Maven.failure(wanted.toString(), result.text());
            }
            return files;
        }
    }

    /**
     * Resolves jars with everything that they need at run time.
     *
     * @param boms are imported, and their own dependencies are added
     * @param excluded are not taken as transitive dependencies of {@code jars} other than the first
     */
    Resolution jars(List<Dependency> jars, List<Dependency> boms, Collection<Library> excluded)
            throws LaunchException, InterruptedException {
        return resolve(
                each(boms, bom -> xml(bom, "<type>pom</type><scope>import</scope>")),
                each(jars, jar -> xml(jar, jar.equals(jars.getFirst()) && boms.isEmpty() ? "" : exclusions(excluded)))
                        + each(boms, bom -> xml(bom, "<type>pom</type>")));
    }

    /** Resolves only the POMs of releases, following relocations. */
    Resolution poms(List<Dependency> releases) throws LaunchException, InterruptedException {
        return resolve(
                "",
                each(
                        releases,
                        release -> xml(
                                new Dependency(release.library().withClassifier(""), release.version()),
                                "<type>pom</type>" + exclusions(EVERYTHING))));
    }

    private Resolution resolve(String managed, String dependencies) throws LaunchException, InterruptedException {
        try {
            Path pom = Files.writeString(
                    folder.resolve("pom.xml"),
                    "<project><modelVersion>4.0.0</modelVersion><groupId>x</groupId><artifactId>x</artifactId>"
                            + "<version>1</version><dependencyManagement><dependencies>" + managed
                            + "</dependencies></dependencyManagement><dependencies>" + dependencies
                            + "</dependencies></project>");
            Path classPath = folder.resolve("class-path");
            Files.deleteIfExists(classPath);
            ExternalTool.Output result = maven.run(
                    List.of(
                            "-f",
                            pom.toString(),
                            Maven.CLASS_PATH_GOAL,
                            "-DincludeScope=runtime",
                            "-Dmdep.outputFile=" + classPath),
                    cleanup);
            return new Resolution(result.exitCode() == 0 ? Jar.listedIn(classPath) : List.of(), result);
        } catch (IOException e) {
            throw new LaunchException("the jars that Maven resolved cannot be listed: " + e.getMessage());
        }
    }

    private static String xml(Dependency dependency, String more) {
        Library library = dependency.library();
        return "<dependency>" + ids(library) + element("version", dependency.version())
                + element("classifier", library.classifier()) + more + "</dependency>";
    }

    private static String exclusions(Collection<Library> libraries) {
        return "<exclusions>" + each(libraries, library -> "<exclusion>" + ids(library) + "</exclusion>")
                + "</exclusions>";
    }

    private static String ids(Library library) {
        return element("groupId", library.group()) + element("artifactId", library.artifact());
    }

    private static String element(String name, String text) {
        return text.isEmpty() ? "" : "<" + name + ">" + XmlEscaper.escaped(text) + "</" + name + ">";
    }

    private static <T> String each(Collection<T> items, Function<T, String> xml) {
        return items.stream().map(xml).collect(Collectors.joining());
    }
}
