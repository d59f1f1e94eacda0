package dev.postage.report.check.junit;

import dev.postage.agent.counts.BuildOutput;
import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.code.classpath.CodeSource;
import dev.postage.report.code.classpath.CodeSources;
import dev.postage.report.files.Sha256;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The classes, resources and libraries of a class path, without what differs between two builds of the same sources. */
final class ClassPathContent {
    /** Each build tool and IDE adds jars of its own to run tests. */
    private static final Pattern LAUNCHER = Pattern.compile(
            "(surefire|gradle-worker|idea_rt|junit\\d?-(rt|platform|jupiter|vintage)|apiguardian|opentest4j|postage-junit).*\\.jar");

    /** By binary name; several entries of the class path may have the same class. */
    final SortedMap<String, List<ProjectClass>> classes = new TreeMap<>();

    /** A digest of each resource and library. */
    private final SortedSet<String> others = new TreeSet<>();

    final Mentions inResources = new Mentions();

    /**
     * Reads folders and jars, and those that they refer to.
     *
     * @throws IOException if one cannot be read
     */
    ClassPathContent(List<Path> locations) throws IOException {
        List<Path> entries = CodeSources.read(locations).stream()
                .map(CodeSource::path)
                .distinct()
                .toList();
        for (Path entry : entries) {
            if (Files.isDirectory(entry)) {
                addFolder(entry);
            } else if (!LAUNCHER.matcher(entry.getFileName().toString()).matches()) {
                addJar(entry);
            }
        }
    }

    /** A digest of some of its classes, and of all its resources and libraries. */
    String digestWith(List<ProjectClass> some) {
        List<String> digests =
                some.stream().map(type -> type.name() + " " + type.digest()).toList();
        return Sha256.abbreviated(digests + " " + others);
    }

    private void addFolder(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                try (InputStream in = Files.newInputStream(file)) {
                    add(folder.relativize(file).toString().replace(File.separatorChar, '/'), in);
                }
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void addJar(Path path) throws IOException {
        try (ZipFile jar = new ZipFile(path.toFile())) {
            List<? extends ZipEntry> files =
                    jar.stream().filter(entry -> !entry.isDirectory()).toList();
            if (!BuildOutput.contains(path.normalize().toString())) {
                addLibrary(files);
                return;
            }
            for (ZipEntry file : files) {
                try (InputStream in = jar.getInputStream(file)) {
                    add(file.getName(), in);
                }
            }
        }
    }

    private void addLibrary(List<? extends ZipEntry> files) {
        others.add(Sha256.abbreviated(files.stream()
                .filter(file -> !ResourceDigest.describesBuild(file.getName()))
                .map(file -> file.getName() + " " + file.getCrc())
                .sorted()
                .collect(Collectors.joining("\n"))));
    }

    private void add(String name, InputStream in) throws IOException {
        if (!name.endsWith(ClassFile.SUFFIX)) {
            addResource(name, in);
            return;
        }
        byte[] bytes = in.readAllBytes();
        Optional<ProjectClass> type = ClassFile.of(bytes).flatMap(ProjectClass::read);
        if (type.isPresent()) {
            classes.computeIfAbsent(type.get().name(), _ -> new ArrayList<>()).add(type.get());
        } else {
            addResource(name, new ByteArrayInputStream(bytes));
        }
    }

    private void addResource(String name, InputStream in) throws IOException {
        if (!ResourceDigest.describesBuild(name)) {
            others.add(name + " " + ResourceDigest.of(in, inResources::add));
        }
    }
}
