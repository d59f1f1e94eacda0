package dev.postage.report.compare.cache;

import dev.postage.report.check.junit.ResourceDigest;
import dev.postage.report.compare.tools.FileTree;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Packs the class folders and jars that a build has made, so that a fresh checkout of the commit needs no build.
 *
 * <p>A build may write secrets into resources, so only compiled code is stored. Any other file is recorded as the copy of a
 * source file, or else by a digest that the same file of another build must match.
 *
 * @param entries the folders and jars, relative to the root of a checkout
 */
public record ClassPathArchive(List<Path> entries) {
    private static final Pattern COMPILED =
            Pattern.compile(".*\\.(class|kotlin_module)|META-INF/(BenchmarkList|CompilerHints)");

    /** What the archive has of a file. */
    private enum Kind {
        CONTENT,
        SOURCE_PATH,
        DIGEST
    }

    /** Work on the files of a folder or jar. */
    private interface Visitor {
        void visit(Path top) throws IOException;
    }

    /**
     * Packs the entries that exist.
     *
     * @param outputs the folders that the build writes to, which hold no sources
     */
    public byte[] pack(Path root, List<Path> outputs) throws IOException {
        Map<String, List<Path>> sources = sourcesByName(root, outputs);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (int i = 0; i < entries.size(); i++) {
                String prefix = i + "/";
                if (Files.exists(root.resolve(entries.get(i)))) {
                    open(root.resolve(entries.get(i)), top -> {
                        for (Path file : FileTree.files(top, "*")) {
                            add(zip, prefix, FileTree.withSlashes(top.relativize(file)), file, root, sources);
                        }
                    });
                }
            }
        }
        return bytes.toByteArray();
    }

    private Map<String, List<Path>> sourcesByName(Path root, List<Path> outputs) throws IOException {
        List<Path> built = Stream.concat(outputs.stream(), entries.stream().map(root::resolve))
                .toList();
        Map<String, List<Path>> sources = new HashMap<>();
        for (Path file : FileTree.files(root, "*")) {
            if (built.stream().noneMatch(file::startsWith)) {
                sources.computeIfAbsent(String.valueOf(file.getFileName()), _ -> new ArrayList<>())
                        .add(file);
            }
        }
        return sources;
    }

    private static void add(
            ZipOutputStream zip, String prefix, String name, Path file, Path root, Map<String, List<Path>> sources)
            throws IOException {
        if (COMPILED.matcher(name).matches()) {
            zip.putNextEntry(new ZipEntry(prefix + Kind.CONTENT + "/" + name));
            Files.copy(file, zip);
            return;
        }
        Optional<Path> source = original(file, name, sources);
        zip.putNextEntry(new ZipEntry(prefix + (source.isPresent() ? Kind.SOURCE_PATH : Kind.DIGEST) + "/" + name));
        String text = source.isPresent() ? FileTree.withSlashes(root.relativize(source.get())) : digest(name, file);
        zip.write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Optional<Path> original(Path file, String name, Map<String, List<Path>> sources) throws IOException {
        for (Path source : sources.getOrDefault(String.valueOf(file.getFileName()), List.of())) {
            if (source.endsWith(name) && Files.mismatch(source, file) < 0) {
                return Optional.of(source);
            }
        }
        return Optional.empty();
    }

    /**
     * Recreates the entries that a fresh checkout lacks.
     *
     * @param other the root of another commit's build, which has the same entries
     * @return false if a resource is not to be had; the checkout then has none of these entries
     */
    public boolean unpack(byte[] archive, Path root, Path other) throws IOException {
        List<Path> missing = entries.stream()
                .filter(entry -> !Files.exists(root.resolve(entry)))
                .toList();
        try {
            for (Path entry : missing) {
                unpack(archive, entry, root, other);
            }
            return true;
        } catch (IOException _) {
            for (Path entry : missing) {
                FileTree.delete(root.resolve(entry));
                Files.deleteIfExists(root.resolve(entry));
            }
            return false;
        }
    }

    private void unpack(byte[] archive, Path entry, Path root, Path other) throws IOException {
        Map<String, byte[]> files = filesOf(archive, entries.indexOf(entry) + "/");
        if (files.isEmpty()) {
            return;
        }
        Path target = root.resolve(entry);
        boolean isJar = Files.isRegularFile(other.resolve(entry));
        Files.createDirectories(isJar ? target.getParent() : target);
        open(target, top -> {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                String[] kindAndName = file.getKey().split("/", 2);
                Path copy = top.resolve(kindAndName[1]);
                Files.createDirectories(copy.getParent());
                switch (Kind.valueOf(kindAndName[0])) {
                    case CONTENT -> Files.write(copy, file.getValue());
                    case SOURCE_PATH -> Files.copy(root.resolve(text(file.getValue())), copy);
                    case DIGEST -> borrow(other.resolve(entry), kindAndName[1], text(file.getValue()), copy);
                }
            }
        });
    }

    private static Map<String, byte[]> filesOf(byte[] archive, String prefix) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
                if (file.getName().startsWith(prefix)) {
                    files.put(file.getName().substring(prefix.length()), zip.readAllBytes());
                }
            }
        }
        return files;
    }

    private static void borrow(Path entry, String name, String digest, Path copy) throws IOException {
        if (!Files.exists(entry)) {
            throw new NoSuchFileException(entry.toString());
        }
        open(entry, top -> {
            if (!digest(name, top.resolve(name)).equals(digest)) {
                throw new IOException(name + " differs");
            }
            Files.copy(top.resolve(name), copy);
        });
    }

    private static String digest(String name, Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return ResourceDigest.describesBuild(name) ? "" : ResourceDigest.of(in, _ -> {});
        }
    }

    /** Anything but a folder is a jar, which is created if it does not exist. */
    private static void open(Path entry, Visitor visitor) throws IOException {
        if (Files.isDirectory(entry)) {
            visitor.visit(entry);
            return;
        }
        try (FileSystem jar = FileSystems.newFileSystem(entry, Map.of("create", "true"))) {
            visitor.visit(jar.getPath("/"));
        } catch (ProviderNotFoundException e) {
            throw new IOException(entry + " is not a jar", e);
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
