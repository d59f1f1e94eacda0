package dev.postage.report.code.classpath;

import dev.postage.report.runs.Fingerprint;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lists the packages of a program's own code, and its libraries, for its fingerprint. Thread-safe. */
public final class OwnPackages {
    private final Map<Key, Fingerprint> known = new HashMap<>();

    /** The last class path that was read. The scenarios of a command mostly share one, while each release of a library has its own. */
    private final Map<List<Path>, List<CodeSource>> latest = new HashMap<>();

    private record Key(List<Path> locations, EntryPoints entryPoints, Path directory) {}

    /**
     * The part of a fingerprint that lists the libraries and the program's own code.
     *
     * @param test the {@code @MessageCost} test that the program runs, as {@code Class#method}
     * @param methods the scenario's delivery points and counted methods
     */
    public synchronized Fingerprint fingerprint(ClassPath classPath, Optional<String> test, List<String> methods) {
        Key key = new Key(classPath.locations(), EntryPoints.of(classPath, test, methods), classPath.directory());
        return known.computeIfAbsent(key, this::find);
    }

    private Fingerprint find(Key key) {
        latest.keySet().retainAll(List.of(key.locations()));
        List<CodeSource> sources = latest.computeIfAbsent(key.locations(), CodeSources::read);
        ClassOrigins origins = new ClassOrigins(sources, key.entryPoints(), key.directory());
        SortedMap<String, String> entries =
                new TreeMap<>(LibraryList.entries(sources, origins.libraries(), key.entryPoints()));
        entries.put(Fingerprint.PACKAGES, String.join(" ", Prefixes.covering(origins.own(), origins.libraries())));
        return new Fingerprint(entries);
    }
}
