package dev.postage.report.read;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.OwnResource;
import dev.postage.agent.counts.RawCounts;
import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.code.classes.MethodCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the counts files that are left over from an earlier version of the code. A file is stale if one of its classes
 * has since been compiled to different bytes, or if a later file has one of its tests with another version of a
 * library, resource or class.
 */
final class StaleCounts {
    private final Collection<Path> classFolders;
    private final List<Jvm> jvms = new ArrayList<>();

    /** @param versions the checksums of its classes, libraries and resources, by name */
    private record Jvm(
            Path file, FileTime written, Set<String> tests, boolean recompiled, Map<String, Set<Long>> versions) {}

    /** @param classFolders the folders that may hold the current classes; they need not exist */
    StaleCounts(Collection<Path> classFolders) {
        this.classFolders = classFolders;
    }

    void add(Path file, RawCounts counts) throws IOException {
        Set<String> tests = new HashSet<>();
        counts.points().forEach(test -> tests.add(test.className() + "." + test.sourceName()));
        Map<String, Set<Long>> versions = new HashMap<>();
        FileTime written = Files.getLastModifiedTime(file);
        boolean recompiled = false;
        if (counts.code().isPresent()) {
            recompiled = addClasses(counts.code().get(), written, versions);
            addLibrariesAndResources(counts.code().get(), versions);
        }
        jvms.add(new Jvm(file, written, tests, recompiled, versions));
    }

    /**
     * Returns whether the class folders have one of the classes only in another version, which is newer than the
     * counts.
     */
    private boolean addClasses(CodeCounts code, FileTime written, Map<String, Set<Long>> versions) throws IOException {
        for (CodeCounts.ClassFile loaded : code.classFiles()) {
            String name = ClassFile.of(loaded.bytes()).map(ClassFile::name).orElse("");
            // a different version that is older than the counts belongs to another build
            boolean rebuilt = false;
            boolean same = false;
            for (Path today : BuildLayout.filesOf(name, classFolders)) {
                rebuilt |= Files.getLastModifiedTime(today).compareTo(written) >= 0;
                same |= Arrays.equals(loaded.bytes(), Files.readAllBytes(today));
            }
            if (rebuilt && !same) {
                return true;
            }
            addVersion(versions, ClassFile.pathOf(name), Arrays.hashCode(loaded.bytes()));
        }
        return false;
    }

    private static void addLibrariesAndResources(CodeCounts code, Map<String, Set<Long>> versions) {
        for (CodeCounts.Unit unit : code.units()) {
            if (unit instanceof CodeCounts.Library jar) {
                String artifact =
                        MethodCode.library(jar.fileName(), jar.digest()).key().className();
                addVersion(versions, artifact, jar.digest());
            }
        }
        for (OwnResource resource : code.resources().orElse(List.of())) {
            if (resource.digest() != OwnResource.UNREAD) {
                addVersion(versions, resource.name(), resource.digest());
            }
        }
    }

    private static void addVersion(Map<String, Set<Long>> versions, String name, long checksum) {
        versions.computeIfAbsent(name, _ -> new HashSet<>()).add(checksum);
    }

    List<Path> files() {
        return jvms.stream().filter(this::isStale).map(Jvm::file).toList();
    }

    /** The tests that only stale files have. */
    SortedSet<String> testsWithoutCounts() {
        SortedSet<String> tests = new TreeSet<>();
        jvms.forEach(jvm -> tests.addAll(jvm.tests()));
        jvms.stream().filter(jvm -> !isStale(jvm)).forEach(jvm -> tests.removeAll(jvm.tests()));
        return tests;
    }

    private boolean isStale(Jvm jvm) {
        return jvm.recompiled() || jvms.stream().anyMatch(other -> replaces(other, jvm));
    }

    private static boolean replaces(Jvm later, Jvm earlier) {
        if (later.recompiled()
                || later.written().compareTo(earlier.written()) < 0
                || Collections.disjoint(later.tests(), earlier.tests())) {
            return false;
        }
        for (Map.Entry<String, Set<Long>> code : earlier.versions().entrySet()) {
            Set<Long> now = later.versions().get(code.getKey());
            if (now != null && Collections.disjoint(now, code.getValue())) {
                return true;
            }
        }
        return false;
    }
}
