package dev.postage.report.code.tests;

import dev.postage.report.code.changes.TestDataDigest;
import dev.postage.report.code.classes.Digest;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Digests the data of each test: the sources of its arguments, the test resources that its code names, and the feature
 * files of a step. The digest leaves out where the resources are, and is too short to confirm a guess of their content.
 * Not thread-safe.
 */
public final class TestData {
    /** The ending of Cucumber's feature files. */
    public static final String FEATURE = ".feature";

    private static final Pattern SEPARATOR = Pattern.compile("[\\s,;|'\"]+");
    private static final Pattern ROOT =
            Pattern.compile("^(classpath\\*?:|file:)?(\\.*/)*(.*src/test/(resources(/|$))?|target/test-classes/)?");

    /** The variable parts of a concatenation, a format or a glob. */
    private static final Pattern GAP = Pattern.compile("(?:[\\x01*]|%\\d*[sd])++");

    private static final int MAX_PATH = 200;

    private final TestCode code;
    private final Set<String> resources;
    private final ToLongFunction<String> checksum;
    private final Map<String, Long> checksums = new HashMap<>();
    private final UnaryOperator<String> content;
    private final Map<String, List<String>> references = new HashMap<>();
    private final Map<String, FeatureFile> features = new HashMap<>();
    private final Map<MethodKey, Optional<TestDataDigest>> byTest = new HashMap<>();

    /** The resources by each ending of their path. */
    private final Map<String, Set<String>> byName = new HashMap<>();

    /** The resources by the folders above them, and by the patterns that have been looked up. */
    private final Map<String, Set<String>> byGroup = new HashMap<>();

    /**
     * Indexes the test resources of a build.
     *
     * @param resources their paths, with forward slashes and without a leading one
     * @param checksum of a resource's content; only called for those that a test names
     * @param content the text of such a resource, or its start; all of a feature file
     */
    public TestData(
            TestCode code, Set<String> resources, ToLongFunction<String> checksum, UnaryOperator<String> content) {
        this.code = code;
        this.resources = resources;
        this.checksum = checksum;
        this.content = content;
        for (String path : resources) {
            index(byName, path, path);

            for (int end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
                index(byGroup, path.substring(0, end), path);
            }
        }
    }

    private static void index(Map<String, Set<String>> index, String name, String path) {
        index.computeIfAbsent(name, _ -> new HashSet<>()).add(path);
        if (name.contains("/")) {
            index(index, name.substring(name.indexOf('/') + 1), path);
        }
    }

    /** A test's data; empty if it has none. A dynamic test has the data of its factory. */
    public Optional<TestDataDigest> of(MethodKey row) {
        // a factory can make thousands of tests
        return byTest.computeIfAbsent(methodOf(row), this::find);
    }

    private Optional<TestDataDigest> find(MethodKey test) {
        Set<TestFragment> arguments = code.argumentsOf(test);
        Set<TestFragment> all = new HashSet<>(code.usedBy(test));
        all.addAll(arguments);
        Set<String> files = resources.isEmpty()
                ? Set.of()
                : withReferences(named(names(test, all), all.stream().anyMatch(fragment -> fragment.listsFiles)));
        Digest digest = new Digest();
        arguments.stream().map(fragment -> fragment.values.hex()).sorted().forEach(digest::text);
        addFiles(files.stream(), digest);

        List<FeatureFile> using =
                code.stepsOf(test).stream().flatMap(this::featuresUsing).toList();
        using.stream().map(feature -> feature.digest().hex()).sorted().forEach(digest::text);
        addFiles(using.stream().flatMap(feature -> referencesOf(feature.path()).stream()), digest);

        return arguments.isEmpty() && files.isEmpty() && using.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new TestDataDigest(digest.shortHex(), methods(arguments).toList()));
    }

    private void addFiles(Stream<String> paths, Digest digest) {
        paths.mapToLong(path -> checksums.computeIfAbsent(path, checksum::applyAsLong))
                .sorted()
                .forEach(digest::add);
    }

    /** The feature files that have the words of a step, or else all. */
    private Stream<FeatureFile> featuresUsing(String expression) {
        Set<String> words = FeatureFile.wordsOf(expression);
        List<FeatureFile> all = resources.stream()
                .filter(path -> path.endsWith(FEATURE))
                .map(path -> features.computeIfAbsent(path, _ -> FeatureFile.of(path, content.apply(path))))
                .toList();
        List<FeatureFile> using = all.stream()
                .filter(feature -> feature.words().containsAll(words))
                .toList();
        return (using.isEmpty() ? all : using).stream();
    }

    /** The methods that make arguments for some of these tests, and that no test or set-up uses otherwise. */
    public Set<MethodKey> providers(Set<MethodKey> rows) {
        Set<TestFragment> providers = new HashSet<>();
        Set<MethodKey> tests = rows.stream().map(TestData::methodOf).collect(Collectors.toSet());
        tests.forEach(test -> providers.addAll(code.argumentsOf(test)));
        tests.forEach(test -> providers.removeAll(code.usedBy(test)));
        return methods(providers).map(MethodCode::key).collect(Collectors.toSet());
    }

    private static MethodKey methodOf(MethodKey row) {
        int end = row.name().indexOf(" -- ");
        return end < 0 ? row : new MethodKey(row.className(), row.name().substring(0, end), "");
    }

    private static Stream<MethodCode> methods(Set<TestFragment> fragments) {
        return fragments.stream().flatMap(fragment -> fragment.method.stream());
    }

    /** A plain word, such as the test's own name, is only taken for a file if the test reads files. */
    private static Set<String> names(MethodKey test, Set<TestFragment> fragments) {
        boolean readsFiles = fragments.stream().anyMatch(fragment -> fragment.readsFiles);
        return Stream.concat(
                        Stream.of(test.name(), SourceNames.withoutPackage(test.className())),
                        fragments.stream().flatMap(fragment -> fragment.texts.stream()))
                .flatMap(text -> Stream.concat(Stream.of(text), SEPARATOR.splitAsStream(text)))
                .filter(text -> text.length() <= MAX_PATH && (readsFiles || text.contains(".")))
                .map(text -> ROOT.matcher(text).replaceFirst("").replaceFirst("/$", ""))
                .filter(name -> GAP.matcher(name).replaceAll("").chars().anyMatch(Character::isLetterOrDigit))
                .collect(Collectors.toSet());
    }

    /** Adds the files that these name in turn, as an index does. */
    private Set<String> withReferences(Set<String> files) {
        Set<String> all = new HashSet<>(files);
        files.forEach(path -> all.addAll(referencesOf(path)));
        return all;
    }

    private List<String> referencesOf(String path) {
        return references.computeIfAbsent(path, this::namedIn);
    }

    private List<String> namedIn(String path) {
        String folder = path.substring(0, path.lastIndexOf('/') + 1);
        return SEPARATOR
                .splitAsStream(content.apply(path).replaceAll("[=<>]", " "))
                .filter(word -> word.length() <= MAX_PATH && word.contains("."))
                .map(word -> ROOT.matcher(word).replaceFirst(""))
                .flatMap(name ->
                        resources.contains(folder + name) ? Stream.of(folder + name) : files(name, List.of()).stream())
                .toList();
    }

    /** A folder or a pattern stands for all its files, unless the test lists no folder and names some of them more precisely. */
    private Set<String> named(Set<String> names, boolean listsFiles) {
        List<Set<String>> groups = names.stream()
                .sorted()
                .map(this::group)
                .filter(group -> !group.isEmpty())
                .sorted(Comparator.comparingInt(Set::size))
                .toList();
        Set<String> files = new HashSet<>();
        for (String ending : endings(names)) {
            names.forEach(name -> files.addAll(files(name + ending, groups)));
        }
        Set<String> picked = new HashSet<>(listsFiles ? Set.of() : files);
        for (Set<String> group : groups) {
            if (Collections.disjoint(group, picked)) {
                picked.addAll(group);
            }
        }
        files.addAll(picked);
        return files;
    }

    /** What the test may append to a name, such as {@code .json}, or nothing. */
    private static Set<String> endings(Set<String> names) {
        Stream<String> appended = names.stream()
                .filter(name -> name.startsWith(".") || GAP.matcher(name).find())
                .map(name -> GAP.split(name, -1))
                .map(parts -> parts[parts.length - 1]);
        return Stream.concat(Stream.of(""), appended).collect(Collectors.toSet());
    }

    /** Of several files with this name, those in the smallest group that has any. */
    private Collection<String> files(String name, List<Set<String>> groups) {
        Set<String> all = byName.getOrDefault(name, Set.of());
        return groups.stream()
                .map(group -> all.stream().filter(group::contains).collect(Collectors.toSet()))
                .filter(inside -> !inside.isEmpty())
                .findFirst()
                .orElse(resources.contains(name) ? Set.of(name) : all);
    }

    private Set<String> group(String name) {
        return GAP.matcher(name).find() && name.matches(".*[./].*")
                ? byGroup.computeIfAbsent(name, this::matching)
                : byGroup.getOrDefault(name, Set.of());
    }

    private Set<String> matching(String pattern) {
        String regex =
                Stream.of(GAP.split(pattern, -1)).map(Pattern::quote).collect(Collectors.joining(".*", "(.*/)?", ""));
        return resources.stream()
                .filter(Pattern.compile(regex).asMatchPredicate())
                .collect(Collectors.toSet());
    }
}
