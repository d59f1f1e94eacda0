package dev.postage.report.read;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.OwnResource;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.report.code.changes.MainResources;
import dev.postage.report.code.changes.ProjectCode;
import dev.postage.report.code.changes.ProjectFiles;
import dev.postage.report.code.changes.TestDataDigest;
import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.code.classes.ProjectDigester;
import dev.postage.report.code.tests.TestData;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.CountsDecoder;
import dev.postage.report.runs.MethodKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Collects the code in the counts files of several JVMs. Not thread-safe. */
final class CodeReader {
    private static final List<String> OF_CLASS_LOADING = Stream.of(MetricType.values())
            .filter(MetricType::growsWithClassLoading)
            .map(MetricType::key)
            .toList();

    private final ProjectDigester classes = new ProjectDigester();
    private final Set<MethodCode> libraries = new LinkedHashSet<>();
    private final Set<String> classNames = new HashSet<>();
    private final Set<MethodKey> expectingException = new HashSet<>();
    private final Map<MethodKey, Long> executed = new HashMap<>();
    private final Map<MethodKey, String> otherThreads = new HashMap<>();
    private final SortedMap<String, SortedSet<String>> resources = new TreeMap<>();

    private boolean resourcesListed = true;

    /**
     * Adds the classes of one JVM.
     *
     * @param layout overrides the agent, which can only recognise test code by the name of its folder
     * @return whether the JVM has main code, and the agent mistook none of it for test code
     */
    boolean addClasses(CodeCounts code, Optional<BuildLayout> layout) {
        boolean hasMain = false;
        boolean mistaken = false;
        for (CodeCounts.ClassFile file : code.classFiles()) {
            boolean ofTests = layout.flatMap(known ->
                            ClassFile.of(file.bytes()).map(ClassFile::name).flatMap(known::isTestCode))
                    .orElse(file.ofTests());
            hasMain |= !ofTests;
            mistaken |= !ofTests && file.ofTests();
            classes.add(file.bytes(), ofTests).forEach(this::add);
        }
        resourcesListed &= code.resources().isPresent();
        code.resources().orElse(List.of()).forEach(this::addResource);
        return hasMain && !mistaken;
    }

    private void addResource(OwnResource resource) {
        Set<String> digests = resources.computeIfAbsent(resource.name(), _ -> new TreeSet<>());
        if (resource.digest() != OwnResource.UNREAD) {
            digests.add(HexFormat.of().toHexDigits((short) resource.digest()));
        }
    }

    /**
     * Adds the code that a JVM ran; call this after {@link #addClasses}. Returns a function that converts the raw
     * details of a test in that JVM, by resolving their indices to methods.
     */
    BiFunction<PointCounts, CodeCounts.Point, TestDetails> add(
            RawCounts counts, CodeCounts code, CountsDecoder decoder) {
        addExecuted(counts);
        List<MethodKey> units = code.units().stream().map(this::key).toList();
        return (test, details) -> new TestDetails(
                decoder.of(details.firstOneTime()).retaining(OF_CLASS_LOADING),
                decoder.of(details.laterOneTime()).retaining(OF_CLASS_LOADING),
                code.classFiles().isEmpty() ? List.of() : uses(details, units),
                details.arguments(),
                expectingException.contains(key(test.method())),
                details.inclusive());
    }

    private void add(MethodCode method) {
        classNames.add(method.key().className());
        if (method.traits().expectsException()) {
            expectingException.add(method.key());
        }
    }

    private void addExecuted(RawCounts counts) {
        List<ThreadCounts> threads = ThreadRoles.threadsAtExit(counts);
        ThreadRoles roles = new ThreadRoles(counts, threads);
        for (ThreadCounts thread : threads) {
            boolean other = roles.isOther(thread);
            for (MethodCounts cost : thread.methods()) {
                MethodKey method = key(counts.methods().get(cost.method()));
                executed.merge(method, cost.instructions(), Long::sum);
                if (other) {
                    otherThreads.putIfAbsent(method, thread.name());
                }
            }
        }
    }

    private static List<TestDetails.Use> uses(CodeCounts.Point details, List<MethodKey> units) {
        return details.uses().stream()
                .map(use -> new TestDetails.Use(
                        units.get(use.unit()), new Counts(use.instructions(), use.blocks(), use.bytes()), false))
                .toList();
    }

    private MethodKey key(CodeCounts.Unit unit) {
        if (unit instanceof CodeCounts.Library jar) {
            MethodCode library = MethodCode.library(jar.fileName(), jar.digest());
            libraries.add(library);
            return library.key();
        }
        return key(((CodeCounts.Method) unit).name());
    }

    private static MethodKey key(MethodName method) {
        return new MethodKey(
                method.className().intern(),
                method.name().intern(),
                method.descriptor().intern());
    }

    /** @param candidates for each counts file, the builds that may have written it */
    ProjectCode code(Set<List<BuildFolders>> candidates, Set<MethodKey> rows) throws IOException {
        List<MethodCode> all = new ArrayList<>(classes.methods());
        all.addAll(libraries);
        return new ProjectCode(List.copyOf(all), executed, otherThreads, files(builds(candidates), rows));
    }

    private Set<BuildFolders> builds(Set<List<BuildFolders>> candidates) throws IOException {
        Set<BuildFolders> builds = new LinkedHashSet<>();
        for (List<BuildFolders> ofFile : candidates) {
            for (BuildFolders build : ofFile) {
                if (build.hasBuilt(classes.classes())) {
                    builds.add(build);
                    break;
                }
            }
        }
        return builds;
    }

    private ProjectFiles files(Set<BuildFolders> builds, Set<MethodKey> rows) throws IOException {
        List<CompiledClass> built = new ArrayList<>();
        Set<MethodKey> providers = new HashSet<>();
        Map<MethodKey, TestDataDigest> data = new HashMap<>();
        for (BuildFolders build : builds) {
            List<CompiledClass> tests = build.classes(true, classes);
            built.addAll(build.classes(false, classes));
            built.addAll(tests);
            TestData ofBuild = build.testData(tests);
            rows.forEach(row -> ofBuild.of(row).ifPresent(inputs -> data.put(row, inputs)));
            providers.addAll(ofBuild.providers(rows));
        }
        return new ProjectFiles(
                classes.classes(),
                built,
                data,
                providers,
                new MainResources(resources, resourcesListed && !classNames.isEmpty()));
    }

    /** The binary names of the project's classes that the JVMs so far have loaded. */
    Set<String> classNames() {
        return classNames;
    }
}
