package dev.postage.report.measure.runner;

import dev.postage.report.code.classpath.IndirectOptions;
import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.files.CacheFolder;
import dev.postage.report.files.PrivateFolder;
import dev.postage.report.files.Sha256;
import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.NamedValue;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * The folder in which patched and instrumented classes are kept between commands, for JDKs and for programs. Losing it
 * only costs time, so every error counts as a cache miss. Concurrent commands can share it.
 *
 * @param folder empty if caching is turned off
 */
record ClassCache(Optional<Path> folder) {
    /** Names the folder, or says {@code off}. */
    static final String VARIABLE = "POSTAGE_CACHE";

    /** The temporary folder of a command or a test run, whose random name must not be part of a key. */
    private static final Pattern RUN_FOLDER = Pattern.compile("postage-([0-9a-f]{16}|junit\\d+)");

    private static final String OFF = "off";
    private static final String SUFFIX = ".woven";
    private static final String STARTUP = ".startup";

    /** A JDK has one file for counting by method, and one for counting by call path. */
    private static final int MAX_JDK_FILES = 12;

    /** What {@code java.base} is patched with. */
    private static final String PATCH = ".patch";

    /** A JDK's file of classes begins with an index, shorter than this, that has the name, offset and size of each. */
    private static final long MODULES_INDEX_BYTES = 4 << 20;

    private static final String PROGRAM = ".program";
    private static final long MAX_BYTES_OF_PROGRAMS = 512L << 20;

    /** The checksums of the JDK's and the agent's files, which every key needs, by path, size and date. */
    private static final Map<String, String> SUMS = new ConcurrentHashMap<>();

    /** The folder that {@code POSTAGE_CACHE} names, or else one in the user's cache directory. */
    static ClassCache of(Map<String, String> environment) {
        String named = environment.getOrDefault(VARIABLE, "");
        if (!named.isEmpty()) {
            return new ClassCache(named.equals(OFF) ? Optional.empty() : Optional.of(Path.of(named)));
        }
        // the second is for Windows; the XDG specification says to ignore relative paths
        for (String variable : List.of("XDG_CACHE_HOME", "LOCALAPPDATA")) {
            Path caches = Path.of(environment.getOrDefault(variable, ""));
            if (caches.isAbsolute()) {
                return new ClassCache(Optional.of(caches.resolve("postage")));
            }
        }
        String home = environment.getOrDefault("HOME", "");
        return new ClassCache(home.isEmpty() ? Optional.empty() : Optional.of(Path.of(home, ".cache", "postage")));
    }

    /**
     * Identifies a file in the cache.
     *
     * @param jvm its JDK and agent are part of every key
     * @param variant whatever else the content depends on
     * @param suffix the kind of content
     */
    record Key(ChildJvm jvm, String variant, String suffix) {

        /** The instrumented classes of the JDK. */
        static Key ofJdk(ChildJvm jvm, Clock clock) {
            return new Key(jvm, clock.word(), SUFFIX);
        }

        /** The instrumented classes that a JVM starts with. */
        static Key ofStartup(ChildJvm jvm, Clock clock) {
            return new Key(jvm, clock.word(), STARTUP);
        }

        /** The classes that {@code java.base} is patched with. */
        static Key ofPatch(ChildJvm jvm) {
            return new Key(jvm, "", PATCH);
        }

        /** The instrumented classes of a program. */
        static Key ofProgram(ChildJvm jvm, ScenarioPlan plan) {
            return new Key(jvm, programVariant(jvm, plan), PROGRAM);
        }
    }

    /** Copies a cached file to the target; false if there is none or it is damaged. */
    boolean copy(Key key, Path target) {
        if (folder.isEmpty()) {
            return false;
        }
        try {
            Path cached = new CacheFolder(folder.get(), key.suffix()).entry(id(key));
            if (!Files.isRegularFile(cached) || !CachedFile.copyIfIntact(cached, target)) {
                return false;
            }
            touch(cached);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Marks the file as recently used. */
    private static void touch(Path cached) {
        try {
            Files.setLastModifiedTime(cached, FileTime.fromMillis(System.currentTimeMillis()));
        } catch (IOException _) {
            // it is another user's, or was removed just now
            return;
        }
    }

    /** Stores a copy of a file atomically, and evicts the least recently used files. */
    void store(Key key, Path content) {
        if (folder.isEmpty()) {
            return;
        }
        try {
            PrivateFolder.makeAll(folder.get());
            CacheFolder kind = new CacheFolder(folder.get(), key.suffix());
            Path entry = kind.entry(id(key));
            Path part = Files.createTempFile(folder.get(), entry.getFileName() + ".", ".part");
            try {
                Files.copy(content, part, StandardCopyOption.REPLACE_EXISTING);
                Files.move(part, entry, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(part);
            }
            if (key.suffix().equals(PROGRAM)) {
                kind.keepBytes(MAX_BYTES_OF_PROGRAMS);
            } else {
                kind.keepLatest("", MAX_JDK_FILES);
            }
        } catch (IOException _) {
            // the next command instruments them again
            return;
        }
    }

    /** What determines how a program's classes are instrumented, and which classes they are likely to be. */
    private static String programVariant(ChildJvm jvm, ScenarioPlan plan) {
        return String.join(
                "\n",
                jvm.mode().word(),
                plan.rules().clock().word(),
                plan.rules().deliveryPoints().toString(),
                plan.rules().inside().toString(),
                plan.name(),
                RUN_FOLDER.matcher(withoutSecrets(plan.program())).replaceAll("postage"));
    }

    /**
     * Identifies a program without the values of its options. A file's name would let anyone check guesses. Programs
     * can share a file, because the agent compares each class's bytes.
     */
    private static String withoutSecrets(Program program) {
        JavaArguments java = new JavaArguments(IndirectOptions.expanded(program.words(), program.directory()));
        Stream<String> options = java.options().stream()
                .map(option -> NamedValue.ofOption(option).prefix());
        return java.entry() + " " + options.toList();
    }

    /** Depends on no location or date of the JDK and the agent, so that a cache can be restored on another machine. */
    private static String id(Key key) throws IOException {
        Path home = key.jvm().java().home();
        MessageDigest digest = Sha256.create();
        digest.update(sums(home.resolve("lib").resolve("modules"), MODULES_INDEX_BYTES));
        digest.update((byte) (key.jvm().agent().byPath() ? 1 : 0));
        digest.update(key.variant().getBytes(StandardCharsets.UTF_8));
        digest.update(Files.readAllBytes(home.resolve("release")));
        digest.update(sums(key.jvm().agent().jar(), Long.MAX_VALUE));
        return HexFormat.of().formatHex(digest.digest(), 0, 16);
    }

    /** The size of a file, and two checksums of its beginning. SHA-256 would take longer than everything else here. */
    private static byte[] sums(Path file, long bytes) throws IOException {
        BasicFileAttributes state = Files.readAttributes(file, BasicFileAttributes.class);
        String version =
                file + " " + state.size() + " " + state.lastModifiedTime().to(TimeUnit.NANOSECONDS);
        if (!SUMS.containsKey(version)) {
            SUMS.put(version, readSums(file, bytes));
        }
        return SUMS.get(version).getBytes(StandardCharsets.US_ASCII);
    }

    private static String readSums(Path file, long bytes) throws IOException {
        CRC32 one = new CRC32();
        CRC32C other = new CRC32C();
        try (FileChannel content = FileChannel.open(file)) {
            ByteBuffer piece = ByteBuffer.allocate(1 << 16);
            while (content.position() < bytes && content.read(piece.clear()) >= 0) {
                one.update(piece.flip());
                other.update(piece.rewind());
            }
            return content.size() + " " + one.getValue() + " " + other.getValue();
        }
    }
}
