package dev.postage.report.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.ProjectDigester;
import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.code.tests.TestCode;
import dev.postage.report.code.tests.TestData;
import dev.postage.report.files.ResourceFile;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Reads from the folders of a Maven or Gradle build what counts files lack: the classes that were never loaded, and the
 * test resources.
 *
 * @param module the folder that has {@code src}
 * @param output where the build writes, such as {@code target}
 */
public record BuildFolders(Path module, Path output, BuildLayout layout) {
    /** The plugins write this file beside the counts. Each line has a key, a tab and a path relative to its folder. */
    private static final String DESCRIPTION = "build-folders.tsv";

    private static final Pattern CODE = Pattern.compile(".*\\.(class|java|kt|kotlin_module|groovy|scala)|postage/.*");
    private static final Pattern NOT_DATA =
            Pattern.compile("\\..*|src|target|build|bin|out(put)?|logs?|te?mp|node_modules|postage.*");
    private static final int MAX_INDEX = 1 << 16;
    private static final int MAX_MAPPING_BYTES = 1 << 20;

    /**
     * How many folders above a counts file are searched: enough to get from {@code build/postage/test} to its module.
     */
    private static final int LEVELS = 4;

    /** Assumes the default layout of Maven or Gradle. */
    public BuildFolders(Path module, Path output) {
        this(module, output, BuildLayout.conventional(module, output));
    }

    /** The build that a plugin has described; empty if none has, or if the counts were moved away from its classes. */
    static Optional<BuildFolders> describedBeside(Path countsFile) throws IOException {
        Path file = countsFile.toAbsolutePath().resolveSibling(DESCRIPTION);
        List<String> lines = Files.isRegularFile(file) ? Files.readAllLines(file) : List.of();
        Function<String, List<Path>> folders = key -> lines.stream()
                .filter(line -> line.startsWith(key + "\t"))
                .map(line ->
                        file.resolveSibling(line.substring(key.length() + 1)).normalize())
                .toList();
        BuildLayout layout = BuildLayout.reported(folders);
        List<Path> module = folders.apply("module");
        List<Path> output = folders.apply("output");
        return module.isEmpty()
                        || output.isEmpty()
                        || layout.classFolders().stream().noneMatch(Files::isDirectory)
                ? Optional.empty()
                : Optional.of(new BuildFolders(module.getFirst(), output.getFirst(), layout));
    }

    /** The builds that may have written a counts file, starting with the nearest. */
    static List<BuildFolders> around(Path countsFile, Path directory) {
        Stream<Path> above = Stream.iterate(
                countsFile.toAbsolutePath().normalize().getParent(), folder -> folder != null, Path::getParent);
        return Stream.concat(above.limit(LEVELS), Stream.of(directory.toAbsolutePath()))
                .flatMap(folder -> folder.endsWith("target") || folder.endsWith("build")
                        ? Stream.of(new BuildFolders(folder.getParent(), folder))
                        : Stream.of("target", "build", "").map(name -> new BuildFolders(folder, folder.resolve(name))))
                .distinct()
                .toList();
    }

    /** Whether this build has some of the classes that a run loaded, and none of them only in a different version. */
    boolean hasBuilt(List<CompiledClass> loaded) throws IOException {
        Map<String, Boolean> same = new HashMap<>();
        List<Path> folders = layout.classFolders();
        for (CompiledClass type : loaded) {
            for (Path file : BuildLayout.filesOf(type.name(), folders)) {
                same.merge(type.name(), Arrays.equals(type.bytes(), Files.readAllBytes(file)), Boolean::logicalOr);
            }
        }
        return !same.isEmpty() && !same.containsValue(false);
    }

    /**
     * The classes of the tests, or those of the main code.
     *
     * @throws IOException if one cannot be read
     */
    public List<CompiledClass> classes(boolean tests) throws IOException {
        return classes(tests, new ProjectDigester());
    }

    /** Like {@link #classes(boolean)}, but reuses the digests of the classes that are already known. */
    List<CompiledClass> classes(boolean tests, ProjectDigester known) throws IOException {
        List<CompiledClass> classes = new ArrayList<>();
        for (Path folder : tests ? layout.tests() : layout.main()) {
            for (Map.Entry<String, Path> file : files(folder).entrySet()) {
                if (file.getKey().endsWith(ClassFile.SUFFIX)) {
                    // a class file in another folder than its package's is a resource, or is meant for another JDK
                    known.read(Files.readAllBytes(file.getValue()), tests)
                            .filter(type -> file.getKey().equals(ClassFile.pathOf(type.name())))
                            .ifPresent(classes::add);
                }
            }
        }
        return classes;
    }

    /**
     * The main resources that may declare how data is read.
     *
     * @throws IOException if one cannot be read
     */
    public List<ResourceFile> dataMappings() throws IOException {
        PathMatcher names = module.getFileSystem().getPathMatcher("glob:" + DataMappings.FILES);
        List<Path> folders = new ArrayList<>(layout.main());
        // Gradle keeps the resources apart from the classes
        layout.main()
                .forEach(classes ->
                        folders.add(classes.resolve("../../../resources/main").normalize()));
        List<ResourceFile> found = new ArrayList<>();
        for (Path folder : Set.copyOf(folders)) {
            for (Path file : files(folder).values()) {
                if (names.matches(file.getFileName()) && Files.size(file) < MAX_MAPPING_BYTES) {
                    found.add(new ResourceFile(file.getFileName().toString(), Files.readString(file, ISO_8859_1)));
                }
            }
        }
        return found;
    }

    /**
     * Reads the test data. It prefers the source files, because the build's copies may be stale or contain a timestamp.
     */
    TestData testData(List<CompiledClass> classes) throws IOException {
        Path sources = module.resolve("src/test");
        Map<String, Path> resources = files(sources);
        if (!Files.isDirectory(sources.resolve("resources"))) {
            resources.putAll(files(output.resolve("test-classes")));
            resources.putAll(files(output.resolve("resources/test")));
        }
        resources
                .keySet()
                .removeIf(path ->
                        path.startsWith("resources/") || CODE.matcher(path).matches());
        for (Path folder : layout.testResources()) {
            resources.putAll(resourcesIn(folder));
        }
        resources.putAll(files(sources.resolve("resources")));
        TestCode code = new TestCode(classes);
        for (File folder : dataFolders(code.topFolders())) {
            files(folder.toPath()).forEach((path, file) -> resources.putIfAbsent(folder.getName() + "/" + path, file));
        }
        return new TestData(
                code, resources.keySet(), path -> checksum(resources.get(path)), path -> start(resources.get(path)));
    }

    /** The folders that contain only the module's test classes, test sources and test data. */
    public List<Path> ownedByTests() throws IOException {
        Path main = module.resolve("src/main");
        Stream<Path> data =
                dataFolders(new TestCode(classes(true)).topFolders()).stream().map(File::toPath);
        return Stream.of(testFolders().stream(), Stream.of(module.resolve("src/test")), data)
                .flatMap(some -> some)
                .filter(folder -> !folder.startsWith(main) && !main.startsWith(folder))
                .filter(folder -> layout.main().stream().noneMatch(classes -> classes.startsWith(folder)))
                .toList();
    }

    private Set<Path> testFolders() {
        return Stream.of(layout.tests(), layout.testResources(), List.of(module.resolve("src/test/resources")))
                .flatMap(List::stream)
                .filter(Files::isDirectory)
                .collect(Collectors.toSet());
    }

    /**
     * The resources in a declared resource folder. Code is left out, and so is a folder that is part of the build's
     * output or contains the whole module.
     */
    private Map<String, Path> resourcesIn(Path folder) throws IOException {
        if (module.startsWith(folder) || (folder.startsWith(output) && !output.equals(module))) {
            return Map.of();
        }
        Map<String, Path> found = files(folder);
        if (!folder.endsWith("resources")) {
            found.keySet().removeIf(CODE.asMatchPredicate());
        }
        return found;
    }

    /** The module's folders with these names, except other modules and the usual places for output. */
    private List<File> dataFolders(Set<String> names) {
        return Stream.ofNullable(module.toFile().listFiles())
                .flatMap(Arrays::stream)
                .filter(folder -> names.contains(folder.getName())
                        && !NOT_DATA.matcher(folder.getName()).matches())
                .filter(folder -> !output.startsWith(folder.toPath()) && !new File(folder, "src").exists())
                .toList();
    }

    /** The beginning of a file, or all of a feature file; empty if it cannot be read. */
    private static String start(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(
                    in.readNBytes(file.toString().endsWith(TestData.FEATURE) ? Integer.MAX_VALUE : MAX_INDEX), UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    /**
     * A file's checksum without carriage returns, which depend on the checkout. It is 0 for an unreadable file, which
     * no test can have read either.
     */
    private static long checksum(Path file) {
        CRC32 checksum = new CRC32();
        byte[] buffer = new byte[1 << 16];
        try (InputStream in = Files.newInputStream(file)) {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                checksum.update(new String(buffer, 0, read, ISO_8859_1)
                        .replace("\r", "")
                        .getBytes(ISO_8859_1));
            }
        } catch (IOException _) {
            return 0;
        }
        return checksum.getValue();
    }

    /**
     * The files below a folder, by relative path with forward slashes. A folder that cannot be listed counts as empty.
     */
    private static Map<String, Path> files(Path folder) throws IOException {
        Map<String, Path> found = new TreeMap<>();
        if (Files.isDirectory(folder) && Files.isReadable(folder)) {
            try (Stream<Path> children = Files.list(folder)) {
                for (Path child : children.toList()) {
                    if (Files.isRegularFile(child)) {
                        found.put(child.getFileName().toString(), child);
                    } else if (!Files.isSymbolicLink(child)) {
                        files(child).forEach((path, file) -> found.put(child.getFileName() + "/" + path, file));
                    }
                }
            }
        }
        return found;
    }
}
