package dev.postage.report.compare.builds;

import dev.postage.report.compare.tools.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The UTF-8 files through which Postage talks to its extensions in Maven and Gradle.
 *
 * <p>Each setting is a file in {@code request}, with one value per line. Besides those of {@link SuiteAgent}, they are:
 *
 * <ul>
 *   <li>{@code tests}, {@code modules}, {@code classes}, {@code excluded}: the {@link TestSelection}
 *   <li>{@code only}: in place of {@code modules}, if everything has yet to be built
 *   <li>{@code precompiled}: set if a first build already has the classes of the user's own build
 *   <li>{@code shard}: its number and the total. The CRC-32 of an outermost class's simple name picks its shard
 *   <li>{@code renamed}: simple names of classes, each with the earlier name that picks its shard instead
 *   <li>{@code changed}: the folders of the modules that have changed; empty if any may be affected
 *   <li>{@code folder}: only the modules in this folder are selected
 *   <li>{@code counterparts}, {@code compiled}: the {@link Counterparts}, which replace the user's choice of modules.
 *       The former include the {@code origins} of moved tests. With {@code also-make}, Maven adds what they use
 *   <li>{@code scenarios}: set if scenarios and cost tests are wanted
 *   <li>{@code whole}: set to build all modules, and with Maven to package them
 *   <li>{@code plain}: set to run the checks that come before the tests, and the tool's JVM with the user's options
 *       alone
 *   <li>{@code mixed}: for a {@link MixedCopy}, which must not be compiled, the time limit of its tests in seconds
 *   <li>{@code checkout}: the folder outside which the build must not compile
 *   <li>{@code newest-java}: the {@link TestJdks}, each as a module's folder, a version and an executable
 *   <li>{@code main-code}: the folders of the {@link SupportModules} that must not be scaffolding
 *   <li>{@code class-path-goal}: a Maven goal that resolves a module's class path
 *   <li>{@code tool-options}: the user's own {@code JAVA_TOOL_OPTIONS}, for the JVMs that Gradle starts
 *   <li>{@code locale}: the value of {@code LC_ALL}, if the build must have that of an {@link InPlaceBuild}
 *   <li>{@code in-place}: set for such a build, which only gets the agent and the shard
 *   <li>{@code counted}: a module's folder and an execution or task whose tests now run without the agent
 *   <li>{@code finished}, {@code sets-properties}, {@code made}: these facts of the {@link EarlierRuns}
 *   <li>{@code failed}: the folders of the modules whose tests run again in place
 *   <li>{@code trial}: set if the agent must come without the allowances of a copy, as it does in place
 *   <li>{@code unsplit}: the folders of the modules whose tests all run in the first shard
 *   <li>{@code crash}: a pattern for the message of a crashed test JVM
 * </ul>
 *
 * <p>The build appends rows to {@code facts}: a module's folder, a key and a value, separated by tabs. The keys are:
 *
 * <ul>
 *   <li>{@code output}, {@code tests}, {@code classpath}, {@code benchmarks}, {@code declared}, {@code selected}: the {@link BuiltModule}
 *   <li>{@code jdk}, {@code uncompiled} and the keys of {@code BuildLayout}: further folders of that module
 *   <li>{@code unreached}, {@code counts}, {@code broken}, {@code crashed}: the {@link BuildResult}
 *   <li>{@code reports}, a folder of Surefire's reports, or {@code outcome}, with a test's class, name, status and message
 *   <li>{@code stopped}: the frames of one of the {@link HungJvms}, which Postage appends itself
 *   <li>{@code outside}: an output folder that is not in the checkout, for which the build has stopped
 *   <li>{@code testing}, {@code tested}: a run of tests begins or ends, with the milliseconds since the epoch
 *   <li>{@code running}: the plugin, task or test class that has just begun
 *   <li>{@code scaffolding}: the module is one of the {@link SupportModules}
 *   <li>{@code loaded}, {@code reactor}: the tool has loaded the extension, and has read all build files
 *   <li>in place: {@code finished}, a step or task that has succeeded; {@code sets-properties}, a step that has changed
 *       its module's properties; {@code made}, the kind and path of a file that steps have registered with Maven
 *   <li>in place: {@code counting}, an execution or task that has the agent; {@code uncounted}, why one cannot have it;
 *       {@code tests-failed}, the module's tests have ended the build; {@code goal}, a default goal or task that it
 *       runs; {@code unsplit}, a coverage rule needs all of the module's tests;
 *       {@code retries-fail}, a test that needs a retry fails the build
 *   <li>{@code java}: the version of a counted JVM, and with Maven its executable
 *   <li>{@code jacoco}, {@code old-java}, {@code newer-java}, {@code forked}, {@code other-jdk}, {@code other-tests},
 *       {@code left-out}: the {@link Adjustments}
 * </ul>
 */
record BuildExchange(Path folder) {
    /** Tells the build where the folder is. */
    static final String VARIABLE = "POSTAGE_BUILD_EXCHANGE";

    record Fact(Path module, String key, List<String> values) {
        /** Empty if the row is incomplete. */
        static Optional<Fact> parse(String row) {
            List<String> columns = List.of(row.split("\t", -1));
            return columns.size() > 2
                    ? Optional.of(new Fact(Path.of(columns.get(0)), columns.get(1), columns.subList(2, columns.size())))
                    : Optional.empty();
        }

        String value() {
            return values.getFirst();
        }
    }

    /** What one run has reported, in order. */
    record Facts(List<Fact> all) {
        Stream<Fact> withKey(String key) {
            return all.stream().filter(fact -> fact.key().equals(key));
        }

        List<String> values(String key) {
            return withKey(key).map(Fact::value).distinct().toList();
        }

        List<Path> paths(String key) {
            return withKey(key)
                    .map(fact -> fact.module().resolve(fact.value()).normalize())
                    .distinct()
                    .toList();
        }

        boolean has(String key) {
            return withKey(key).findAny().isPresent();
        }

        Set<Path> modulesWith(String key) {
            return withKey(key).map(Fact::module).collect(Collectors.toSet());
        }

        /** The same facts about the modules in other folders. */
        Facts moved(UnaryOperator<Path> folder) {
            return new Facts(all.stream()
                    .map(fact -> new Fact(folder.apply(fact.module()), fact.key(), fact.values()))
                    .toList());
        }

        Facts about(Path module) {
            return new Facts(
                    all.stream().filter(fact -> fact.module().equals(module)).toList());
        }
    }

    /** Forgets the last run. */
    void reset() throws IOException {
        FileTree.delete(folder.resolve("request"));
        Files.createDirectories(folder.resolve("request"));
        FileTree.delete(runningTests());
        Files.createDirectories(runningTests());
        Files.writeString(factsFile(), "");
    }

    /** The folder in which each test JVM's agent names its running test. */
    Path runningTests() {
        return folder.resolve("running");
    }

    void set(String name, Collection<?> values) throws IOException {
        Files.write(
                folder.resolve("request").resolve(name),
                values.stream().map(Object::toString).toList());
    }

    void set(String name, boolean on) throws IOException {
        set(name, on ? List.of(true) : List.of());
    }

    boolean isSet(String name) {
        return folder.resolve("request").resolve(name).toFile().length() > 0;
    }

    /** The values of a setting; none if it was not set. */
    List<String> values(String name) throws IOException {
        return isSet(name) ? Files.readAllLines(folder.resolve("request").resolve(name)) : List.of();
    }

    Facts facts() throws IOException {
        return new Facts(Files.readAllLines(factsFile()).stream()
                .distinct()
                .flatMap(row -> Fact.parse(row).stream())
                .toList());
    }

    Path factsFile() {
        return folder.resolve("facts");
    }
}
