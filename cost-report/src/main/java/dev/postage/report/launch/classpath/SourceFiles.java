package dev.postage.report.launch.classpath;

import dev.postage.report.files.SourceText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the source file of a class in a repository, which is searched once, on first use. Not thread-safe. */
public final class SourceFiles {
    /** Where GitHub and GitLab check out, which matters only if the job has no {@code .git}. */
    private static final List<String> CHECKOUT_VARIABLES = List.of("GITHUB_WORKSPACE", "CI_PROJECT_DIR");

    /** Kotlin may quote a part in backticks, and Scala may declare a package in several steps. */
    private static final Pattern PACKAGE =
            Pattern.compile("(?m)^\\uFEFF?[ \\t]*package\\s+(?!object\\b)([\\p{L}\\p{N}_$.`]+)");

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

    /**
     * The path from the root of the repository, with forward slashes. Empty if no file fits, or if several fit equally well.
     *
     * @param className a binary name
     * @param fileName the name of its source file as the class file records it, such as {@code Tariff.kt}
     */
    public Optional<String> find(String className, String fileName) {
        List<Path> candidates = candidates(className, fileName);
        candidates = preferring(candidates, file -> file.startsWith(directory));
        candidates = preferring(
                candidates, file -> !TEST_FOLDER.matcher(relative(file)).find());
        return candidates.size() == 1 ? Optional.of(relative(candidates.get(0))) : Optional.empty();
    }

    /** The lines of the file that {@link #find} finds; empty if there is none, or if it cannot be read. */
    public List<String> lines(String className, String fileName) {
        return file(className, fileName)
                .flatMap(this::read)
                .map(SourceText::lines)
                .orElse(List.of());
    }

    /** The source of a class, unless several modules have a file of that name in its package. */
    public Optional<SourceText> onlyText(String className, String fileName) {
        List<Path> files = candidates(className, fileName);
        return files.size() == 1 ? read(files.get(0)) : Optional.empty();
    }

    private List<Path> candidates(String className, String fileName) {
        return named(fileName)
                .filter(file -> declaredPackage(file).equals(Prefixes.packageOf(className)))
                .toList();
    }

    /** All readable files with this name, in any folder. */
    public List<SourceText> texts(String fileName) {
        return named(fileName).flatMap(file -> read(file).stream()).toList();
    }

    Optional<Path> file(String className, String fileName) {
        return find(className, fileName).map(root::resolve);
    }

    Optional<SourceText> read(Path file) {
        try {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return Optional.of(new SourceText(relative(file), text.lines().toList()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private Stream<Path> named(String fileName) {
        if (byName.isEmpty()) {
            Deque<Path> open = new ArrayDeque<>(List.of(root));
            for (int folders = 0; folders < maxFolders && !open.isEmpty(); folders++) {
                index(open.remove(), open);
            }
        }
        return byName.getOrDefault(fileName, List.of()).stream();
    }

    private Optional<Path> above(Predicate<Path> wanted) {
        return Project.ancestors(directory).filter(wanted).findFirst();
    }

    /** Below {@code src}, a folder named {@code build} or {@code target} is a package. */
    private void index(Path folder, Deque<Path> open) {
        boolean inSources = ("/" + relative(folder) + "/").contains("/src/");
        for (Path child : Folders.children(folder)) {
            String name = Folders.name(child);
            if (!Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
                byName.computeIfAbsent(name, first -> new ArrayList<>(1)).add(child);
            } else if (!name.startsWith(".") && (inSources || !Project.isGenerated(child))) {
                open.add(child);
            }
        }
    }

    private static String declaredPackage(Path file) {
        try {
            Stream<String> parts = PACKAGE.matcher(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
                    .results()
                    .map(found -> found.group(1).replace("`", ""));
            return Folders.name(file).endsWith(".scala")
                    ? parts.collect(Collectors.joining("."))
                    : parts.findFirst().orElse("");
        } catch (IOException e) {
            return "";
        }
    }

    private static List<Path> preferring(List<Path> files, Predicate<Path> better) {
        return files.stream().anyMatch(better) ? files.stream().filter(better).toList() : files;
    }

    private String relative(Path file) {
        return root.relativize(file).toString().replace(file.getFileSystem().getSeparator(), "/");
    }
}
