package dev.postage.report.compare;

import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.cache.ClassPathArchive;
import dev.postage.report.compare.cache.SuiteCache;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.scenarios.ModuleBenchmarks;
import dev.postage.report.compare.scenarios.ProjectScenarios;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Caches the classes that a commit's benchmarks run with, so that a base whose tests are cached needs no build. Counts
 * would not do, because each change selects other benchmarks.
 *
 * @param suites the tests of the working tree
 */
record BenchmarkClasses(Checkout checkout, SuiteCache cache, CountedSuites suites) {
    /** One archive must not evict the counts of many commits. */
    private static final int MAX_BYTES = 12 << 20;

    /** A class path with its key, which describes all of it, so that only a build of the same shape finds the archive. */
    private record Shape(String key, ClassPathArchive archive) {}

    /** Stores the classes of both commits, or takes those of the base from the cache. It builds the base if they are not there. */
    void share(Commit base, Commit now) throws LaunchException, IOException, InterruptedException {
        store(now);
        if (checkout.isBuilt(base) || !restore(base, now)) {
            store(base);
        }
    }

    private boolean restore(Commit base, Commit now) throws LaunchException, IOException, InterruptedException {
        Shape shape = shape(base, now);
        Optional<byte[]> packed = find(shape);
        return packed.isPresent()
                && checkout.restore(base, now, (root, other) -> shape.archive().unpack(packed.get(), root, other));
    }

    private void store(Commit commit) throws LaunchException, IOException, InterruptedException {
        List<BuiltModule> modules = checkout.build(commit);
        if (cache.results().root().isEmpty()
                || !checkout.isIntact(commit)
                || modules.stream().anyMatch(ProjectScenarios::existIn)) {
            return;
        }
        Shape shape = shape(commit, commit);
        if (find(shape).isEmpty()) {
            pack(shape, modules)
                    .filter(bytes -> bytes.length <= MAX_BYTES)
                    .ifPresent(bytes ->
                            cache.results().add(shape.key(), Base64.getEncoder().encodeToString(bytes)));
        }
    }

    /** Empty if the class path has a file that cannot be read; the next comparison then builds the commit. */
    private Optional<byte[]> pack(Shape shape, List<BuiltModule> modules) {
        try {
            return Optional.of(shape.archive()
                    .pack(
                            checkout.root(),
                            modules.stream()
                                    .map(module -> module.folders().output())
                                    .toList()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private Optional<byte[]> find(Shape shape) {
        return cache.results()
                .find(shape.key(), text -> Optional.of(Base64.getDecoder().decode(text)));
    }

    /** The shape that a commit has if it is built like another one. */
    private Shape shape(Commit commit, Commit built) throws LaunchException, IOException, InterruptedException {
        Path root = checkout.root();
        List<BuiltModule> modules = ModuleBenchmarks.mayExistIn(checkout.build(built));
        List<Path> all = modules.stream()
                .flatMap(module -> module.classPaths().benchmarks().stream())
                .toList();
        List<String> order = all.stream()
                .map(entry -> entry.startsWith(root) ? root.relativize(entry).toString() : "library")
                .toList();
        String key = cache.key(
                commit,
                checkout.description(),
                checkout.libraries(built).orElseThrow(),
                suites,
                all.stream().filter(entry -> !entry.startsWith(root)).toList());
        return new Shape(
                "classes of " + modules.stream().map(BuiltModule::name).toList() + " " + order + "\n" + key,
                new ClassPathArchive(all.stream()
                        .filter(entry -> entry.startsWith(root))
                        .map(root::relativize)
                        .distinct()
                        .toList()));
    }
}
