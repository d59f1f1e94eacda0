package dev.postage.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store.CloseableResource;

/**
 * What the measured tests of one run have in common. When the run ends, it names the baseline entries that are left without a test,
 * or removes them if baselines are being renewed. Not earlier, because a renamed test may still claim one. Thread-safe.
 */
final class TestRun implements CloseableResource, AutoCloseable {
    private final List<String> obsolete;
    private final PostageProcesses postage = new PostageProcesses();
    private final Path folder;

    /** All invocations of each parameterized test or class, by its unique ID. */
    private final Map<String, List<Invocation>> templates = new ConcurrentHashMap<>();

    /** For each method that ran, what its labels may be, as regular expressions. */
    private final Map<String, Set<String>> labels = new ConcurrentHashMap<>();

    private TestRun(Class<?> anyTest) {
        try {
            this.obsolete = new ObsoleteEntries(anyTest).among(BaselineEntries.names());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the baselines in " + OutputDirectories.baselines(), e);
        }
        try {
            this.folder = Files.createTempDirectory(temporaryFolder(), "postage-junit");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a temporary folder", e);
        }
    }

    /**
     * A writable temporary folder whose path has no equals sign. The mocking agent is copied there, and the JVM ends an
     * agent's path at its first equals sign.
     */
    private static Path temporaryFolder() {
        String usual = System.getProperty("java.io.tmpdir");
        return Stream.of(usual, "/tmp", System.getProperty("user.home"))
                .map(name -> Path.of(name).toAbsolutePath())
                .filter(folder -> !folder.toString().contains("=") && Files.isWritable(folder))
                .findFirst()
                .orElse(Path.of(usual));
    }

    static TestRun of(ExtensionContext context) {
        return context.getRoot()
                .getStore(Namespace.create(TestRun.class))
                .getOrComputeIfAbsent(TestRun.class, key -> new TestRun(context.getRequiredTestClass()), TestRun.class);
    }

    /** The baseline entries whose class or method was gone when the run began. */
    List<String> obsolete() {
        return obsolete;
    }

    PostageProcesses postage() {
        return postage;
    }

    /** A folder for the files of measured JVMs, which exists until the run ends. */
    Path folder() {
        return folder;
    }

    /** Notes that a test runs, and returns its name. Arguments are known by position if their label is shared or unstable. */
    TestName register(ExtensionContext test) {
        List<ExtensionContext> contexts = Invocation.contextsAround(test);
        // without a template of its own, the last invocation is the one that @MessageCost has made
        int parameterized = contexts.size() - (TestTemplates.isParameterized(test.getRequiredTestMethod()) ? 0 : 1);
        List<Invocation> invocations = new ArrayList<>();
        StringBuilder possible = new StringBuilder();
        for (ExtensionContext context : contexts.subList(0, parameterized)) {
            ExtensionContext template = context.getParent().orElseThrow();
            List<Invocation> all = templates.computeIfAbsent(template.getUniqueId(), id -> TestTemplates.all(template));
            Invocation own = Invocation.of(context);
            boolean unique = all.stream()
                            .filter(other -> other.label().equals(own.label()))
                            .count()
                    == 1;
            invocations.add(unique ? own : own.unlabelled());
            possible.append(Stream.concat(all.stream(), Stream.of(own))
                    .flatMap(each -> Stream.of(each, each.unlabelled()))
                    .map(each -> Pattern.quote("[" + each.label() + "]"))
                    .collect(Collectors.joining("|", "(?:", ")")));
        }
        TestName name = TestName.of(test, invocations);
        labels.computeIfAbsent(name.withoutLabels(), method -> ConcurrentHashMap.newKeySet())
                .add(possible.toString());
        return name;
    }

    @Override
    public void close() {
        try {
            try {
                endCommands();
            } finally {
                deleteFolder();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MeasurementError(e);
        } catch (IOException | RuntimeException e) {
            throw new MeasurementError(e);
        }
    }

    private void endCommands() throws IOException, InterruptedException {
        try {
            reportUnusedEntries();
        } finally {
            postage.close();
        }
    }

    private void deleteFolder() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
        }
        Files.deleteIfExists(folder);
    }

    private void reportUnusedEntries() throws IOException, InterruptedException {
        List<String> unused =
                BaselineEntries.names().stream().filter(this::isUnused).toList();
        if (unused.isEmpty()) {
            return;
        }
        if (CostMode.current() != CostMode.SAVE_BASELINE) {
            BuildLog.print("These baseline entries no longer match a test:\n  " + String.join("\n  ", unused)
                    + "\nRun the tests with -Dpostage.cost=save-baseline to remove them.");
            return;
        }
        BuildLog.print(
                postage.ask(new PostageCommand().withAll("remove", unused)).text());
    }

    /** Whether a baseline entry's test is gone, or no longer has these arguments. */
    private boolean isUnused(String entry) {
        return obsolete.contains(entry)
                || labels.entrySet().stream()
                        .filter(method -> TestName.isOf(entry, method.getKey()))
                        .anyMatch(method -> method.getValue().stream()
                                .noneMatch(entry.substring(method.getKey().length())::matches));
    }
}
