package dev.postage.report.code.classpath;

import dev.postage.report.code.classpath.CodeSource.Artifact;
import dev.postage.report.code.classpath.CodeSource.Kind;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Reads folders and jars, and follows them to the further jars that their manifests or launchers load. */
public final class CodeSources {
    /** The folders in which Spring Boot's jars and wars have {@code classes} and {@code lib}. */
    private static final List<String> FAT_JAR_ROOTS = List.of("BOOT-INF/", "WEB-INF/");

    private static final String WAR_LAUNCHER = "org/springframework/boot/loader";

    /** Beside the jar that starts a Quarkus application. */
    private static final String QUARKUS_INDEX = "quarkus/quarkus-application.dat";

    private final Set<Path> seen = new HashSet<>();
    private final List<CodeSource> sources = new ArrayList<>();

    private CodeSources() {}

    /**
     * Reads them in search order.
     *
     * @param locations absolute paths, which need not exist
     */
    public static List<CodeSource> read(List<Path> locations) {
        CodeSources all = new CodeSources();
        locations.forEach(all::add);
        return all.sources;
    }

    /** One jar without those that it refers to or contains; empty if it cannot be read. */
    public static Optional<CodeSource> plainJar(Path file, Kind kind) {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            JarContent jar = JarContent.of(zip);
            return Optional.of(new CodeSource(file, kind, jar.artifacts(), archive(file, jar, "")));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static ClassContainer archive(Path file, JarContent jar, String folder) {
        return new ClassContainer.Archive(file, Optional.empty(), folder, jar.entries());
    }

    private void add(Path location) {
        if (!seen.add(location)) {
            return;
        }
        if (Files.isDirectory(location)) {
            addFolder(location);
        } else if (Files.isRegularFile(location)) {
            addJar(location);
            manifestClassPath(location).forEach(this::add);
            addQuarkus(location);
        }
    }

    private void addFolder(Path folder) {
        // a class folder may have a WEB-INF among its resources
        Path unpacked = folder.resolve(
                Files.isDirectory(folder.resolve(WAR_LAUNCHER)) && Files.isDirectory(folder.resolve("WEB-INF"))
                        ? "WEB-INF"
                        : "BOOT-INF");
        if (Files.isDirectory(unpacked)) {
            add(unpacked.resolve("classes"));
            Folders.jars(unpacked.resolve("lib")).forEach(this::add);
        } else {
            sources.add(new CodeSource(folder, Kind.APPLICATION, List.of(), new ClassContainer.Folder(folder)));
        }
    }

    private void addJar(Path file) {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            JarContent jar = JarContent.of(zip);
            Optional<String> root =
                    FAT_JAR_ROOTS.stream().filter(jar::hasFolder).findFirst();
            if (root.isPresent()) {
                addFatJar(file, jar, root.get());
            } else {
                sources.add(new CodeSource(file, Kind.JAR, jar.artifacts(), archive(file, jar, "")));
            }
        } catch (IOException _) {
            // the JVM finds no classes there either
        }
    }

    private void addFatJar(Path file, JarContent jar, String root) throws IOException {
        List<Artifact> artifacts = jar.artifacts();
        sources.add(new CodeSource(file, Kind.APPLICATION, artifacts, archive(file, jar, root + "classes/")));
        sources.add(new CodeSource(file, Kind.NESTED, List.of(), archive(file, jar, "")));
        String layer = applicationLayer(jar, root);
        for (String name : jar.entries()) {
            if (name.startsWith(root + "lib") && name.endsWith(".jar")) {
                JarContent nested = JarContent.of(jar.reader().read(name));
                Kind kind = layer.contains('"' + name + '"') ? Kind.APPLICATION : Kind.NESTED;
                ClassContainer classes = new ClassContainer.Archive(file, Optional.of(name), "", nested.entries());
                sources.add(new CodeSource(file, kind, nested.artifacts(artifacts), classes));
            }
        }
    }

    /** The lines of Spring Boot's layer index that list the application's files, among them the jars of its modules. */
    private static String applicationLayer(JarContent jar, String root) throws IOException {
        String index = root + "layers.idx";
        String text = jar.entries().contains(index) ? new String(jar.reader().read(index), StandardCharsets.UTF_8) : "";
        return Stream.of(text.split("(?m)^- "))
                .filter(layer -> layer.startsWith("\"application\""))
                .findFirst()
                .orElse("");
    }

    private void addQuarkus(Path jar) {
        if (Files.exists(jar.resolveSibling(QUARKUS_INDEX))) {
            for (Path application : Folders.jars(jar.resolveSibling("app"))) {
                plainJar(application, Kind.APPLICATION).ifPresent(sources::add);
            }
            Folders.jars(jar.resolveSibling("lib/main")).forEach(this::add);
        }
    }

    private static Stream<Path> manifestClassPath(Path jar) {
        return Stream.ofNullable(JarContent.manifestOf(jar).getValue(Attributes.Name.CLASS_PATH))
                .flatMap(urls -> Stream.of(urls.trim().split("\\s+")))
                .flatMap(url -> file(jar, url).stream());
    }

    @SuppressWarnings("deprecation") // like the JVM, and unlike URI, URL accepts "file:lib.jar" and unescaped brackets
    private static Optional<Path> file(Path jar, String url) {
        try {
            // the JVM resolves the manifest's paths against the target of a link
            URL base =
                    (Files.isSymbolicLink(jar) ? jar.toRealPath() : jar).toUri().toURL();
            URL target = new URL(base, url);
            String host = target.getHost().isEmpty() ? "" : "//" + target.getHost();
            String path = URLDecoder.decode(target.getPath().replace("+", "%2B"), StandardCharsets.UTF_8);
            return url.isEmpty() || !"file".equals(target.getProtocol())
                    ? Optional.empty()
                    : Optional.of(new File(host + path).toPath().normalize());
        } catch (IllegalArgumentException | IOException _) {
            return Optional.empty();
        }
    }
}
