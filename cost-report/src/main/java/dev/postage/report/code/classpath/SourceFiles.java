package dev.postage.report.code.classpath;

import dev.postage.report.files.SourceSyntax;
import dev.postage.report.files.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the source file of a class in a repository, which is searched once, on first use. Not thread-safe. */
public final class SourceFiles {
    /** Where GitHub and GitLab check out, which matters only if the job has no {@code .git}. */
    private static final List<String> CHECKOUT_VARIABLES = List.of("GITHUB_WORKSPACE", "CI_PROJECT_DIR");

    /** The folder of a multi-release jar's sources for one release, such as {@code java11} or {@code versions/11}. */
    private static final Pattern RELEASE_FOLDER =
            Pattern.compile("(?:^|/)(?:(?:main)?[Jj]ava|jdk|main)?[-_]?(9|[1-9][0-9])/");

    private static final Pattern GENERATED_FOLDER = Pattern.compile("(^|/)(target|build)/generated[^/]*/");
    private static final Pattern TEST_FOLDER = Pattern.compile("(^|/)src/(test\\w*|\\w+Test)/");

    /** Outside a project, the working directory may be a whole home folder or disk. */
    private static final int MAX_FOLDERS_WITHOUT_PROJECT = 2_000;

    private final int maxFolders;
    private final Path directory;
    private final Path root;
    private final Map<String, List<Path>> byName = new HashMap<>();

    /**
     * @param directory the working directory, which is in the repository
     * @param environment the variables of the job
     */
    public SourceFiles(Path directory, Map<String, String> environment) {
        this.directory = directory.toAbsolutePath().normalize();
        Optional<Path> project = above(folder -> Files.exists(folder.resolve(".git")))
                .or(() -> above(folder -> CHECKOUT_VARIABLES.stream()
                        .anyMatch(name -> folder.toString().equals(environment.get(name)))))
                .or(() -> Project.root(this.directory));
        this.root = project.orElse(this.directory);
        this.maxFolders = project.isPresent() ? Integer.MAX_VALUE : MAX_FOLDERS_WITHOUT_PROJECT;
    }

    /** The folder that all paths start from. */
    public Path root() {
        return root;
    }

    /**
     * The path from the root of the repository, with forward slashes. Empty if no file fits, or if several fit equally well.
     *
     * @param className a binary name
     * @param fileName the name of its source file as the class file records it, such as {@code Tariff.kt}; after the
     *     folders of its package if that is not the package of the class
     */
    public Optional<String> find(String className, String fileName) {
        return file(className, fileName, 0).map(this::relative);
    }

    /** The lines of the file that {@link #find} finds; empty if there is none, or if it cannot be read. */
    public List<String> lines(String className, String fileName) {
        return file(className, fileName, 0)
                .flatMap(this::read)
                .map(SourceText::lines)
                .orElse(List.of());
    }

    /** Whether the build has generated the file that {@link #find} finds. */
    public boolean isGenerated(String className, String fileName) {
        return find(className, fileName)
                .filter(path -> GENERATED_FOLDER.matcher(path).find())
                .isPresent();
    }

    /** The source of a class, unless several modules have a file of that name in its package. */
    public Optional<SourceText> onlyText(String className, String fileName) {
        List<Path> files = forRelease(candidates(className, fileName), 0);
        return files.size() == 1 ? read(files.getFirst()) : Optional.empty();
    }

    /** What a build has generated only counts if nobody wrote such a file. */
    private List<Path> candidates(String className, String fileName) {
        int slash = fileName.lastIndexOf('/');
        String inPackage = slash < 0
                ? Prefixes.packageOf(className)
                : fileName.substring(0, slash).replace('/', '.');
        List<Path> files = named(fileName)
                .filter(file -> declaredPackage(file).equals(inPackage))
                .toList();
        return preferring(
                files, file -> !GENERATED_FOLDER.matcher(relative(file)).find());
    }

    private List<Path> forRelease(List<Path> files, int release) {
        return preferring(files, file -> releaseOf(file) == release);
    }

    private int releaseOf(Path file) {
        Stream<MatchResult> folders = RELEASE_FOLDER.matcher(relative(file)).results();
        return folders.mapToInt(found -> Integer.parseInt(found.group(1))).max().orElse(0);
    }

    /** The texts of the files in which a line has a match, whatever its case, by their paths from the root. */
    public Map<String, String> matching(String pattern, List<String> extensions) {
        Predicate<String> matches =
                Pattern.compile(pattern, Pattern.CASE_INSENSITIVE).asPredicate();
        Map<String, String> found = new TreeMap<>();
        index();
        byName.values().stream()
                .flatMap(List::stream)
                .filter(file ->
                        extensions.stream().anyMatch(end -> Folders.name(file).endsWith("." + end)))
                .flatMap(file -> read(file).stream())
                .filter(source -> source.lines().stream().anyMatch(matches))
                .forEach(source -> found.put(source.path(), String.join("\n", source.lines())));
        return found;
    }

    /** All readable files with this name, in any folder. */
    public List<SourceText> texts(String fileName) {
        return named(fileName).flatMap(file -> read(file).stream()).toList();
    }

    /** @param release the Java release that a multi-release jar has the class for; 0 for any other class */
    Optional<Path> file(String className, String fileName, int release) {
        List<Path> files = preferring(candidates(className, fileName), file -> file.startsWith(directory));
        files = forRelease(
                preferring(files, file -> !TEST_FOLDER.matcher(relative(file)).find()), release);
        return files.size() == 1 ? Optional.of(files.getFirst()) : Optional.empty();
    }

    Optional<SourceText> read(Path file) {
        try {
            return Optional.of(SourceText.of(relative(file), Files.readAllBytes(file)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private Stream<Path> named(String fileName) {
        index();
        return byName.getOrDefault(fileName.substring(fileName.lastIndexOf('/') + 1), List.of()).stream();
    }

    private void index() {
        if (byName.isEmpty()) {
            Deque<Path> open = new ArrayDeque<>(List.of(root));
            for (int folders = 0; folders < maxFolders && !open.isEmpty(); folders++) {
                index(open.remove(), open);
            }
        }
    }

    private Optional<Path> above(Predicate<Path> wanted) {
        return Project.ancestors(directory).filter(wanted).findFirst();
    }

    /** Below {@code src}, a folder named {@code build} or {@code target} is a package. */
    private void index(Path folder, Deque<Path> open) {
        String path = relative(folder) + "/";
        boolean inSources =
                ("/" + path).contains("/src/") || GENERATED_FOLDER.matcher(path).find();
        for (Path child : Folders.children(folder)) {
            String name = Folders.name(child);
            if (!Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
                byName.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(child);
            } else if (!inSources && Project.isGenerated(child)) {
                Folders.children(child).stream()
                        .filter(output -> Folders.name(output).startsWith("generated")
                                && Files.isDirectory(output, LinkOption.NOFOLLOW_LINKS))
                        .forEach(open::add);
            } else if (!name.startsWith(".")) {
                open.add(child);
            }
        }
    }

    private String declaredPackage(Path file) {
        String text =
                read(file).map(source -> String.join("\n", source.lines())).orElse("");
        return SourceSyntax.packageOf(Folders.name(file), text);
    }

    private static List<Path> preferring(List<Path> files, Predicate<Path> better) {
        return files.stream().anyMatch(better) ? files.stream().filter(better).toList() : files;
    }

    private String relative(Path file) {
        return root.relativize(file).toString().replace(file.getFileSystem().getSeparator(), "/");
    }
}
