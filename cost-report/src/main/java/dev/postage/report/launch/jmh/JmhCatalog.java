package dev.postage.report.launch.jmh;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Asks a project's own copy of JMH which benchmarks a command line selects, since the format of its list changes between releases.
 * Only JMH's classes are loaded, and none of the project's.
 */
final class JmhCatalog {
    private static final String LIST = "META-INF/BenchmarkList";

    private final URLClassLoader jmh;
    private final Object options;

    private JmhCatalog(URLClassLoader jmh, List<String> arguments) throws ReflectiveOperationException {
        this.jmh = jmh;
        this.options = jmh.loadClass("org.openjdk.jmh.runner.options.CommandLineOptions")
                .getConstructor(String[].class)
                .newInstance((Object) arguments.toArray(String[]::new));
    }

    /**
     * The selected benchmarks, sorted by name.
     *
     * @param arguments the arguments of JMH's main class
     * @throws IllegalArgumentException if JMH or its list is missing, or it rejects the arguments; the message is for
     *     the user
     */
    static List<Benchmark> read(List<Path> classPath, List<String> arguments) {
        try (URLClassLoader jmh = new URLClassLoader(urls(classPath), ClassLoader.getPlatformClassLoader())) {
            return new JmhCatalog(jmh, arguments).selected();
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(
                    "JMH cannot select the benchmarks: " + e.getCause().getMessage(), e);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IllegalArgumentException(
                    "the class path needs JMH 1.23 or newer with its dependencies, but lacks " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException(LIST + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static URL[] urls(List<Path> classPath) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }

    /** The list has a line for each mode of a benchmark. */
    private List<Benchmark> selected() throws ReflectiveOperationException, IOException {
        List<String> includes = texts(get(options, "getIncludes"));
        List<String> excludes = texts(get(options, "getExcludes"));
        SortedMap<String, Benchmark> found = new TreeMap<>();
        for (String line : lines()) {
            Benchmark benchmark = benchmark(jmh.loadClass("org.openjdk.jmh.runner.BenchmarkListEntry")
                    .getConstructor(String.class)
                    .newInstance(line));
            if ((includes.isEmpty() || matches(includes, benchmark)) && !matches(excludes, benchmark)) {
                found.merge(
                        benchmark.name(),
                        benchmark,
                        (first, other) -> other.batch().singleShot() ? other : first);
            }
        }
        return List.copyOf(found.values());
    }

    private static boolean matches(List<String> patterns, Benchmark benchmark) {
        return patterns.stream()
                .anyMatch(pattern ->
                        Pattern.compile(pattern).matcher(benchmark.name()).find());
    }

    private List<String> lines() throws IOException {
        List<String> lines = new ArrayList<>();
        for (URL list : Collections.list(jmh.findResources(LIST))) {
            URLConnection connection = list.openConnection();
            // the jars of two commits have the same path
            connection.setUseCaches(false);
            try (InputStream in = connection.getInputStream()) {
                new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(lines::add);
            }
        }
        lines.removeIf(line -> line.isBlank() || line.startsWith("#"));
        if (lines.isEmpty()) {
            throw new IllegalArgumentException(
                    "the class path has no " + LIST + ". Compile the benchmarks with JMH's annotation"
                            + " processor, jmh-generator-annprocess; since JDK 23, javac only finds it with -proc:full");
        }
        return lines;
    }

    private Benchmark benchmark(Object entry) throws ReflectiveOperationException {
        List<String> jvmOptions = new ArrayList<>();
        for (String getter : List.of("getJvmArgsPrepend", "getJvmArgs", "getJvmArgsAppend")) {
            jvmOptions.addAll(texts(setting(entry, getter).orElse(List.of())));
        }
        Benchmark.Batch batch = new Benchmark.Batch(
                (Integer) setting(entry, "getMeasurementBatchSize").orElse(1),
                (Integer) setting(entry, "getOperationsPerInvocation").orElse(1),
                get(entry, "getMode").toString().equals("SingleShotTime"));
        Benchmark.Threads threads = new Benchmark.Threads(
                (Integer) setting(entry, "getThreads").orElse(1),
                IntStream.of((int[]) get(entry, "getThreadGroups")).sum());
        String name = (String) get(entry, "getUsername");
        return new Benchmark(
                name, className(entry), parameters(entry), declaredValues(entry), batch, threads, jvmOptions);
    }

    private static Set<String> declaredValues(Object entry) throws ReflectiveOperationException {
        Map<?, ?> declared = (Map<?, ?>) optional(get(entry, "getParams")).orElse(Map.of());
        return declared.values().stream()
                .flatMap(values -> Stream.of((String[]) values))
                .collect(Collectors.toSet());
    }

    /** JMH writes a nested class with dots. Its stub is in a subpackage of the class's own, which shows where the package ends. */
    private static String className(Object entry) throws ReflectiveOperationException {
        String name = (String) get(entry, "getUserClassQName");
        String ownPackage = ((String) get(entry, "generatedTarget")).replaceFirst("[^.]+\\.[^.]+\\.[^.]+$", "");
        return name.startsWith(ownPackage)
                ? ownPackage + name.substring(ownPackage.length()).replace('.', '$')
                : name;
    }

    private SortedMap<String, List<String>> parameters(Object entry) throws ReflectiveOperationException {
        SortedMap<String, List<String>> parameters = new TreeMap<>();
        Map<?, ?> declared = (Map<?, ?>) optional(get(entry, "getParams")).orElse(Map.of());
        for (Map.Entry<?, ?> parameter : declared.entrySet()) {
            Object given =
                    options.getClass().getMethod("getParameter", String.class).invoke(options, parameter.getKey());
            parameters.put(
                    (String) parameter.getKey(),
                    texts(optional(given).orElse(List.of((String[]) parameter.getValue()))).stream()
                            .distinct()
                            .toList());
        }
        // JMH reports a parameter without values when it runs that benchmark
        parameters.values().removeIf(List::isEmpty);
        return parameters;
    }

    /** The command line overrides the annotations. Both have the same getters. */
    private Optional<Object> setting(Object entry, String getter) throws ReflectiveOperationException {
        Optional<Object> given = optional(get(options, getter));
        return given.isPresent() ? given : optional(get(entry, getter));
    }

    private static Optional<Object> optional(Object ofJmh) throws ReflectiveOperationException {
        return (Boolean) get(ofJmh, "hasValue") ? Optional.of(get(ofJmh, "get")) : Optional.empty();
    }

    private static List<String> texts(Object collection) {
        return ((Collection<?>) collection).stream().map(String.class::cast).toList();
    }

    private static Object get(Object target, String getter) throws ReflectiveOperationException {
        return target.getClass().getMethod(getter).invoke(target);
    }
}
