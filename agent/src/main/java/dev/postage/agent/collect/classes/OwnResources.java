package dev.postage.agent.collect.classes;

import dev.postage.agent.counts.BuildOutput;
import dev.postage.agent.counts.OwnResource;
import dev.postage.agent.library.BuildMetadata;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Finds the project's main resources, and remembers which of them the program has opened. Thread-safe. */
public final class OwnResources {
    /** Bounds the memory. Once a program has opened this many files, every resource counts as read. */
    private static final int MAX_OPENED = 10_000;

    private static final String SOURCES = "/src/main/resources/";

    /** The path of each file, or that of a jar followed by a slash and the entry. */
    private final Map<String, Boolean> opened = new ConcurrentHashMap<>();

    /** The last result, and how many files were opened by then. A service writes its counts every few seconds. */
    private List<OwnResource> known = List.of();

    private int knownOpened = -1;

    /** Notes a file: a {@code String}, a {@code Path}, or a {@code ZipEntry} whose opener is its {@code ZipFile}. */
    public void opens(Object opener, Object file) {
        if (file instanceof String path) {
            add(path);
        } else if (file instanceof ZipEntry entry && opener instanceof ZipFile jar) {
            if (!isCode(entry.getName()) && BuildOutput.contains(jar.getName())) {
                add(jar.getName() + "/" + entry.getName());
            }
        } else if (file instanceof Path path) {
            // a Path caches its string, which would save the program that work
            String child = path.resolve(".").toString();
            add(child.substring(0, Math.max(0, child.length() - 2)));
        }
    }

    private void add(String path) {
        if (!isCode(path) && opened.size() < MAX_OPENED) {
            // a copy, because a string caches its hash code
            opened.put(String.valueOf(path.toCharArray()), true);
        }
    }

    private static boolean isCode(String path) {
        return path.endsWith(".class") || path.endsWith(".jar");
    }

    /** Empty if a folder or jar cannot be read, because a part of the list would look like a change. */
    synchronized Optional<List<OwnResource>> list(CodeLocation[] locations) {
        try {
            int count = opened.size();
            if (count != knownOpened) {
                known = find(roots(locations));
                knownOpened = count;
            }
            return Optional.of(known);
        } catch (IOException | SecurityException e) {
            return Optional.empty();
        }
    }

    /** The class path has folders from which no class is loaded, such as Gradle's {@code build/resources/main}. */
    private static Set<File> roots(CodeLocation[] locations) throws IOException {
        Set<File> roots = new TreeSet<>();
        for (CodeLocation location : locations) {
            if (location.own) {
                roots.add(location.file().getCanonicalFile());
            }
        }
        for (String property : List.of("java.class.path", "jdk.module.path")) {
            for (String entry : System.getProperty(property, "").split(File.pathSeparator, -1)) {
                if (BuildOutput.contains(entry) || new File(entry).isDirectory()) {
                    roots.add(new File(entry).getCanonicalFile());
                }
            }
        }
        return roots;
    }

    private List<OwnResource> find(Set<File> roots) throws IOException {
        Set<String> read = canonicalOpened();
        String workingDirectory = slashed(new File("").getCanonicalFile()) + "/";
        List<OwnResource> found = new ArrayList<>();
        for (File root : roots) {
            String path = slashed(root) + "/";
            // with "." on the class path, every log and report would be a resource
            if (CodeLocation.holdsTests(path) || workingDirectory.startsWith(path) || root.getParent() == null) {
                continue;
            }
            if (root.isFile() && path.endsWith(".jar/")) {
                addJar(root, read, found);
            } else if (!BuildOutput.isTestSourceSet(root.getName()) && !path.contains("/src/test/")) {
                addFolder(root, "", read, found);
            }
        }
        return found;
    }

    /** A file that was read from among the sources is listed from {@link #SOURCES} on as well. */
    private Set<String> canonicalOpened() {
        Set<String> paths = new HashSet<>();
        for (String each : opened.keySet()) {
            try {
                String path = slashed(new File(each).getCanonicalFile());
                paths.add(path);
                paths.add(path.substring(Math.max(0, path.lastIndexOf(SOURCES))));
            } catch (IOException e) {
                // the program could not open it either
            }
        }
        return paths;
    }

    private void addFolder(File root, String prefix, Set<String> read, List<OwnResource> found) throws IOException {
        String[] names = new File(root, prefix).list();
        for (int i = 0; names != null && i < names.length; i++) {
            String name = prefix + names[i];
            File file = new File(root, name);
            if (!isResource(name)) {
                continue;
            }
            if (file.isFile()) {
                found.add(
                        wasRead(root, name, read)
                                ? ResourceDigest.of(root, name, new FileInputStream(file))
                                : new OwnResource(name, OwnResource.UNREAD));
            } else if (file.equals(file.getCanonicalFile())) { // a link may form a cycle
                addFolder(root, name + "/", read, found);
            }
        }
    }

    private void addJar(File root, Set<String> read, List<OwnResource> found) throws IOException {
        try (ZipFile jar = new ZipFile(root)) {
            for (Enumeration<? extends ZipEntry> entries = jar.entries(); entries.hasMoreElements(); ) {
                ZipEntry entry = entries.nextElement();
                String name = entry.getName();
                if (!entry.isDirectory() && isResource(name)) {
                    found.add(
                            wasRead(root, name, read)
                                    ? ResourceDigest.of(root, name, jar.getInputStream(entry))
                                    : new OwnResource(name, OwnResource.UNREAD));
                }
            }
        }
    }

    private boolean wasRead(File root, String name, Set<String> read) {
        return read.contains(slashed(root) + "/" + name)
                || read.contains(SOURCES + name)
                || opened.size() >= MAX_OPENED;
    }

    private static boolean isResource(String name) {
        return !isCode(name) && !BuildMetadata.includes(name);
    }

    private static String slashed(File file) {
        return file.getPath().replace(File.separatorChar, '/');
    }
}
