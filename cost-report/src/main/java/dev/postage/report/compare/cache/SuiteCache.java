package dev.postage.report.compare.cache;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.compare.builds.Adjustments;
import dev.postage.report.compare.builds.CopyFolder;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.compare.selection.TestReach;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.compare.suites.SavedSuites;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.files.Sha256;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.launch.AgentJar;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.runner.ResultCache;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * Keeps the costs of a commit's tests in the {@link ResultCache}. They are reused for the same files, libraries, Postage,
 * build arguments, test JVMs and {@link BuildEnvironment}. Not thread-safe.
 *
 * <p>The base is counted again if one of its tests failed, was skipped or was left out, and runs now, so that a subset
 * never stands for the whole. The date and the contents of a database are not part of the key.
 */
public final class SuiteCache {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(new SimpleModule()
                    .addSerializer(SavedSuite.class, new ValueSerializer<>() {
                        @Override
                        public void serialize(SavedSuite suite, JsonGenerator out, SerializationContext unused) {
                            out.writeString(SuiteBaseline.format(suite));
                        }
                    })
                    .addDeserializer(SavedSuite.class, new ValueDeserializer<>() {
                        @Override
                        public SavedSuite deserialize(JsonParser in, DeserializationContext unused) {
                            try {
                                return SuiteBaseline.parse(in.getString());
                            } catch (IOException e) {
                                throw DatabindException.from(in, "not a saved suite", e);
                            }
                        }
                    }))
            .build();

    private final WorkingCopy repository;
    private final ResultCache results;
    private final BuildEnvironment environment;
    private final Consumer<String> log;
    private final Set<String> added = new HashSet<>();
    private final Map<Path, String> checksums = new HashMap<>();

    /** @param log is told when counts are reused */
    public SuiteCache(WorkingCopy repository, Map<String, String> variables, Consumer<String> log) {
        this.repository = repository;
        this.results = new ResultCache(variables);
        this.environment = new BuildEnvironment(variables);
        this.log = log;
    }

    /**
     * @param libraries a digest of each module's libraries
     * @param unreached the modules whose tests did not run
     * @param pathLength the length of the path of the folder in which the tests ran
     */
    record Entry(SavedSuites suites, Map<String, String> libraries, List<String> unreached, int pathLength) {
        boolean covers(CountedSuites now) {
            boolean lacksCode = !unreached.isEmpty()
                    && !suites.classes()
                            .main()
                            .modules()
                            .keySet()
                            .containsAll(now.classes().keySet());
            return !lacksCode
                    && CopyFolder.areComparable(pathLength, now.build().pathLength())
                    && unreached.stream().noneMatch(now.suites()::containsKey)
                    && !suites.lacksTestsOf(now.tests().outcomes());
        }
    }

    /**
     * The costs that the commit had, if they can be compared with those of {@code now}.
     *
     * @param build describes how it is built
     * @param libraries the jars of each module
     */
    public Optional<SavedSuites> find(Commit commit, String build, Map<String, List<Jar>> libraries, CountedSuites now)
            throws LaunchException, IOException, InterruptedException {
        String key = key(commit, build, libraries, now);
        Map<String, String> digests = digests(libraries);
        Optional<SavedSuites> found = results.find(
                key,
                text -> parse(text, now)
                        .filter(entry -> entry.libraries().keySet().stream()
                                .filter(module -> digests.containsKey(module)
                                        || entry.suites().baselines().containsKey(module))
                                .allMatch(module ->
                                        Objects.equals(entry.libraries().get(module), digests.get(module))))
                        .map(Entry::suites));
        found.ifPresent(_ -> log.accept(
                added.contains(key)
                        ? "no file differs from " + commit.name() + ", so the tests ran only once"
                        : "reusing the counts of " + commit.name() + " from the cache"));
        return found;
    }

    /** Whether {@link #find} would succeed with other versions of these libraries. */
    public boolean mayHave(Commit commit, String build, Map<String, List<Jar>> libraries, CountedSuites now)
            throws LaunchException, IOException, InterruptedException {
        return results.find(key(commit, build, libraries, now), text -> parse(text, now))
                .isPresent();
    }

    /** The part of an entry that {@code now} needs; empty if it lacks any of that. */
    private static Optional<Entry> parse(String text, CountedSuites now) {
        try {
            return Optional.ofNullable(JSON.readValue(text, Entry.class))
                    .filter(entry -> entry.covers(now))
                    .map(entry -> new Entry(
                            entry.suites().limitedTo(now.build()),
                            entry.libraries(),
                            entry.unreached(),
                            entry.pathLength()));
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    /**
     * Stores the saved form of a commit's counts, unless some are missing, a test was flaky, or the other side has
     * chosen their JDK. Returns whether it has.
     */
    public boolean add(
            Commit commit, String build, Map<String, List<Jar>> libraries, CountedSuites counted, SavedSuites saved)
            throws LaunchException, IOException, InterruptedException {
        if (saved.troubles().isEmpty()
                && counted.lackingCounts().isEmpty()
                && !counted.tests().flaky()
                && !counted.build().adjustments().has(Adjustments.Kind.NEWER_JAVA)) {
            String key = key(commit, build, libraries, counted);
            added.add(key);
            results.add(
                    key,
                    JSON.writeValueAsString(new Entry(
                            saved,
                            digests(libraries),
                            counted.build().unreached(),
                            counted.build().pathLength())));
            return true;
        }
        return false;
    }

    /**
     * What the tests of a commit have reached, if that is worth a selection. It is known before any build, so only
     * {@link #find} can tell whether the counts of that commit are valid.
     *
     * @param request what the user has asked of the build
     */
    public Optional<TestReach> findReach(Commit commit, String request)
            throws LaunchException, IOException, InterruptedException {
        return results.find(reachKey(commit, request), text -> {
            try {
                return Optional.ofNullable(JSON.readValue(text, TestReach.class));
            } catch (JacksonException _) {
                return Optional.empty();
            }
        });
    }

    /** Stores it, beside the counts that {@link #add} has stored. */
    public void addReach(Commit commit, String request, TestReach reach)
            throws LaunchException, IOException, InterruptedException {
        results.add(reachKey(commit, request), JSON.writeValueAsString(reach));
    }

    private String reachKey(Commit commit, String request) throws LaunchException, IOException, InterruptedException {
        return "reach of " + repository.tree(commit.hash()) + " in " + repository.prefix() + "\npostage "
                + checksum(AgentJar.find()) + "\nenvironment "
                + environment.describe(new SettingNames(Set.of(), Set.of()), request);
    }

    /**
     * A key for other results of a commit's build, which are valid while its counts are.
     *
     * @param libraries further jars that the results depend on
     */
    public String key(
            Commit commit, String build, Map<String, List<Jar>> modules, CountedSuites run, List<Path> libraries)
            throws LaunchException, IOException, InterruptedException {
        StringBuilder key = new StringBuilder(key(commit, build, modules, run));
        for (Path library : libraries) {
            key.append('\n').append(checksum(library));
        }
        return key.toString();
    }

    /** The cache that it uses. */
    public ResultCache results() {
        return results;
    }

    /** The folder for the project's instrumented classes; {@code scratch} if there is no cache, or it is not writable. */
    public Path classFolder(Path scratch) {
        return results.classFolder(repository.root()).orElse(scratch);
    }

    private Map<String, String> digests(Map<String, List<Jar>> libraries) throws IOException {
        Map<String, String> digests = new TreeMap<>();
        for (Map.Entry<String, List<Jar>> module : libraries.entrySet()) {
            Set<String> jars = new TreeSet<>();
            for (Jar jar : module.getValue()) {
                jars.add(checksum(jar.file()));
            }
            digests.put(module.getKey(), Sha256.abbreviated(jars.toString()));
        }
        return digests;
    }

    /** SHA-256 would take seconds for the libraries of a large application. */
    private String checksum(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return FileTree.digest(file);
        }
        if (!checksums.containsKey(file)) {
            try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
                long size = in.transferTo(OutputStream.nullOutputStream());
                checksums.put(
                        file,
                        file.getFileName() + " " + size + " " + in.getChecksum().getValue());
            }
        }
        return checksums.get(file);
    }

    private String key(Commit commit, String build, Map<String, List<Jar>> modules, CountedSuites run)
            throws LaunchException, IOException, InterruptedException {
        Set<String> parts = new TreeSet<>();
        parts.add("tests of " + repository.tree(commit.hash()) + " in " + repository.prefix());
        parts.add("checkout " + repository.missingFilesKey());
        parts.add("postage " + checksum(AgentJar.find()));
        List<Jar> libraries = modules.values().stream().flatMap(List::stream).toList();
        parts.add("environment "
                + environment.describe(
                        SettingNames.of(repository, commit, libraries), repository.includedDigest() + build));
        run.suites().values().forEach(suite -> parts.add("jvm " + suite.fingerprint()));
        return String.join("\n", parts);
    }
}
