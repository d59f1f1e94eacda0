package dev.postage.report.measure.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.files.CacheFolder;
import dev.postage.report.files.Sha256;
import dev.postage.report.launch.AgentOptions;
import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.HugePages;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.Mode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClassCacheTest {
    @TempDir
    private Path folder;

    private Path agent;
    private Path classCache;
    private Path target;
    private ClassCache cache;

    @BeforeEach
    void prepare() throws IOException {
        agent = Files.writeString(folder.resolve("agent.jar"), "agent 1");
        classCache = Files.write(folder.resolve("woven"), whole("classes"));
        target = folder.resolve("target");
        cache = new ClassCache(Optional.of(folder.resolve("a").resolve("cache")));
    }

    @Test
    void startsEmpty() {
        assertThat(cache.copy(ClassCache.Key.ofJdk(jvm(), Clock.REAL), target)).isFalse();
        assertThat(target).doesNotExist();
    }

    @Test
    void returnsAStoredFile() throws IOException {
        cache.store(ClassCache.Key.ofJdk(jvm(), Clock.REAL), classCache);
        assertThat(cache.copy(ClassCache.Key.ofJdk(jvm(), Clock.REAL), target)).isTrue();
        assertThat(target).hasBinaryContent(whole("classes"));
        assertThat(kept()).isEqualTo(1);
    }

    private static byte[] whole(String text) {
        byte[] content = text.getBytes(StandardCharsets.US_ASCII);
        CRC32 checksum = new CRC32();
        checksum.update(content);
        return ByteBuffer.allocate(content.length + Integer.BYTES)
                .put(content)
                .putInt((int) checksum.getValue())
                .array();
    }

    @Test
    void replacesADamagedFile() throws IOException {
        cache.store(ClassCache.Key.ofJdk(jvm(), Clock.REAL), classCache);
        Path kept = folder.resolve("a/cache").toFile().listFiles()[0].toPath();
        for (byte[] damaged : new byte[][] {"klasses".getBytes(StandardCharsets.US_ASCII), {}, {1}}) {
            Files.write(kept, damaged);
            assertThat(cache.copy(ClassCache.Key.ofJdk(jvm(), Clock.REAL), target))
                    .isFalse();
            cache.store(ClassCache.Key.ofJdk(jvm(), Clock.REAL), classCache);
            assertThat(cache.copy(ClassCache.Key.ofJdk(jvm(), Clock.REAL), target))
                    .isTrue();
        }
    }

    @Test
    void missesForADifferentAgent() throws IOException {
        cache.store(ClassCache.Key.ofJdk(jvm(), Clock.REAL), classCache);
        Files.writeString(agent, "agent 2");
        assertThat(cache.copy(ClassCache.Key.ofJdk(jvm(), Clock.REAL), target)).isFalse();
    }

    @Test
    void recognisesAJdkByItsContentAndNotByItsFolderOrDate() throws IOException {
        Path home = folder.resolve("jdk");
        Path modules = Files.createDirectories(home.resolve("lib")).resolve("modules");
        Files.writeString(modules, "modules");
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"17\"");
        ChildJvm jvm = jvm(home);
        cache.store(ClassCache.Key.ofJdk(jvm, Clock.REAL), classCache);
        assertThat(cache.copy(ClassCache.Key.ofJdk(jvm, Clock.REAL), target)).isTrue();
        Files.setLastModifiedTime(modules, FileTime.fromMillis(1_000));
        Path moved = Files.move(home, folder.resolve("moved"));
        assertThat(cache.copy(ClassCache.Key.ofJdk(jvm(moved), Clock.REAL), target))
                .isTrue();

        Files.writeString(moved.resolve("lib/modules"), "modulez");
        assertThat(cache.copy(ClassCache.Key.ofJdk(jvm(moved), Clock.REAL), target))
                .isFalse();
    }

    @Test
    void keepsTheLatestTwelve() throws IOException {
        for (int i = 0; i < 15; i++) {
            Files.writeString(agent, "agent " + i);
            cache.store(ClassCache.Key.ofJdk(jvm(), Clock.REAL), classCache);
        }
        assertThat(kept()).isEqualTo(12);
        assertThat(cache.copy(ClassCache.Key.ofJdk(jvm(), Clock.REAL), target)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void losesNoForeignFileWhateverItsName(long seed) throws IOException {
        Path root = cache.folder().orElseThrow();
        Set<Path> foreign = foreignFiles(root, new Random(seed));
        ResultCache results = new ResultCache(Map.of("POSTAGE_CACHE", root.toString()));

        for (int i = 0; i < 15; i++) {
            for (String suffix : List.of(".woven", ".startup", ".patch", ".program")) {
                cache.store(new ClassCache.Key(jvm(), "variant " + i, suffix), classCache);
            }
            results.add("key", "text " + i);
            Files.writeString(
                    results.classFolder(Path.of("project" + i)).orElseThrow().resolve("postage-classes-1"), "POSTAGEY");
        }
        new CacheFolder(root, ".program").keepBytes(0);
        new CacheFolder(root.resolve("results"), ".result").keepBytes(0);

        assertThat(foreign).allSatisfy(file -> assertThat(file).hasContent("mine"));
        try (Stream<Path> files = Files.walk(root)) {
            assertThat(files.filter(Files::isRegularFile)).hasSize(foreign.size() + 3 * 12 + 8);
        }
    }

    /** Old files with every pattern of name that any release uses. Each {@code #} stands for four hexadecimal digits. */
    private static Set<Path> foreignFiles(Path root, Random random) throws IOException {
        Set<Path> files = new HashSet<>();
        for (String place : List.of("", "results/", "suites/", "suites/########/", "suites/########-###/")) {
            for (String stem : List.of(
                    "#",
                    "########",
                    "########-###",
                    "############",
                    "################",
                    Sha256.abbreviated("key") + "########-###",
                    "woven#",
                    "postage-####",
                    "postage-classes-##")) {
                for (String suffix : List.of("", ".woven", ".startup", ".patch", ".program", ".result", ".jar")) {
                    for (String ending : List.of("", ".part", ".42.part")) {
                        Path file = root.resolve(Pattern.compile("#")
                                .matcher(place + stem + suffix + ending)
                                .replaceAll(any -> HexFormat.of().toHexDigits((short) random.nextInt())));
                        Files.createDirectories(file.getParent());
                        files.add(Files.setLastModifiedTime(
                                Files.writeString(file, "mine"), FileTime.fromMillis(random.nextInt(1_000_000))));
                    }
                }
            }
        }
        return files;
    }

    @Test
    void toleratesAnUnwritableFolder() throws IOException {
        ClassCache nowhere = new ClassCache(Optional.of(agent.resolve("cache")));
        nowhere.store(ClassCache.Key.ofJdk(jvm(), Clock.REAL), classCache);
        assertThat(nowhere.copy(ClassCache.Key.ofJdk(jvm(), Clock.REAL), target))
                .isFalse();
    }

    @Test
    void takesItsFolderFromTheEnvironment() {
        assertThat(ClassCache.of(Map.of("POSTAGE_CACHE", "/c", "HOME", "/h")).folder())
                .contains(Path.of("/c"));
        assertThat(ClassCache.of(Map.of("POSTAGE_CACHE", "off", "HOME", "/h")).folder())
                .isEmpty();
        assertThat(ClassCache.of(Map.of("XDG_CACHE_HOME", "/x", "HOME", "/h")).folder())
                .contains(Path.of("/x/postage"));
        assertThat(ClassCache.of(Map.of("XDG_CACHE_HOME", "x", "HOME", "/h")).folder())
                .contains(Path.of("/h/.cache/postage"));
        assertThat(ClassCache.of(Map.of("LOCALAPPDATA", "/l", "HOME", "/h")).folder())
                .contains(Path.of("/l/postage"));
        assertThat(ClassCache.of(Map.of("HOME", "/h")).folder()).contains(Path.of("/h/.cache/postage"));
        assertThat(ClassCache.of(Map.of()).folder()).isEmpty();
    }

    private long kept() throws IOException {
        try (Stream<Path> files = Files.list(cache.folder().orElseThrow())) {
            return files.count();
        }
    }

    private ChildJvm jvm() {
        return jvm(Path.of(System.getProperty("java.home")));
    }

    private ChildJvm jvm(Path home) {
        return new ChildJvm(
                new JavaHome(home, 17),
                Mode.FAST,
                new AgentOptions(agent, false, true),
                new HugePages(false),
                Map.of());
    }
}
