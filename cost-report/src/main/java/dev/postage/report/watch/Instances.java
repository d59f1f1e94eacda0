package dev.postage.report.watch;

import dev.postage.report.files.Spelling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The JVMs of a service, as the user has named them.
 *
 * @param paths absolute paths of counts files, and of folders in which JVMs may come and go
 */
public record Instances(List<Path> paths) {
    /** What to do if there is no JVM. */
    public static final String ADVICE = "Start the service with -javaagent:postage.jar=out=FOLDER/{pid}.counts";

    /** Something to do for each JVM. */
    @FunctionalInterface
    interface Task<T, R> {
        R run(T jvm) throws IOException, InterruptedException;
    }

    /**
     * Resolves the names against a directory.
     *
     * @throws IOException if one of them does not exist
     */
    public static Instances named(Path directory, List<Path> names) throws IOException {
        List<Path> paths = names.stream()
                .map(name -> directory.resolve(name).toAbsolutePath())
                .toList();
        for (Path path : paths) {
            if (!exists(path)) {
                throw new IOException(path + " does not exist." + Spelling.hint(path)
                        + " Name a saved snapshot, or the file or folder in the agent's option out=");
            }
        }
        return new Instances(paths);
    }

    private static boolean exists(Path path) {
        return Files.exists(path) || new Instance(path).isClaimed();
    }

    /** The instances that exist at the moment, without duplicates. */
    Set<Instance> find() throws IOException {
        Set<Instance> found = new LinkedHashSet<>();
        for (Path path : paths) {
            if (Files.isDirectory(path)) {
                found.addAll(in(path));
            } else if (exists(path)) {
                found.add(instance(path.getParent().toRealPath().resolve(path.getFileName())));
            }
        }
        return found;
    }

    static List<Instance> in(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder.toRealPath())) {
            return files.sorted()
                    .map(Instances::instance)
                    .filter(instance -> instance.path().toString().endsWith(Instance.ENDING))
                    .toList();
        }
    }

    private static Instance instance(Path fileOrMarker) {
        return new Instance(Path.of(fileOrMarker.toString().replaceFirst(Pattern.quote(Instance.OWNER) + "$", "")));
    }

    /** Runs a task for all JVMs at once, so that their snapshots are of the same moment and a dead one delays no other. */
    static <T, R> List<R> forAll(Collection<T> jvms, Task<T, R> task) throws IOException, InterruptedException {
        List<Callable<R>> tasks =
                jvms.stream().<Callable<R>>map(jvm -> () -> task.run(jvm)).toList();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<R> results = new ArrayList<>();
            for (Future<R> done : threads.invokeAll(tasks)) {
                results.add(result(done));
            }
            return results;
        } finally {
            threads.shutdown();
            // after Ctrl-C, the tasks withdraw their requests
            threads.awaitTermination(1, TimeUnit.SECONDS);
        }
    }

    private static <R> R result(Future<R> done) throws IOException, InterruptedException {
        try {
            return done.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new IllegalStateException(e);
        }
    }
}
