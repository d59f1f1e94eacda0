package dev.postage.report.check.junit;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Measure;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.RunMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What a baseline holds for one test.
 *
 * @param baseline the name of its file
 * @param name of the test when it was recorded, such as {@code shop.TillTest#adds[100]}
 * @param recorded its cost
 */
public record TestEntry(String baseline, String name, Recorded recorded) {

    /** Ends the name of an overloaded test method, which returns nothing or, if it suspends, an object. */
    private static final String DESCRIPTOR = "\\([^() ]*\\)(V|Ljava/lang/Object;)$";

    /** Assertions, locale, time zone and charset: a measured JVM has these options only if its baseline or its test needs them. */
    private static final Pattern SETTING = Pattern.compile(
            "-([ed]s?a|(en|dis)able(system)?assertions)(:.*)?|-D(file\\.encoding|user\\.(language|country|timezone))=.*");

    /** What earlier releases also copied from the test JVM into the flags. These now count as part of the program. */
    private static final Pattern INHERITED =
            Pattern.compile("(--add-opens|--add-exports|--enable-|-Djdk\\.|-Djava\\.library\\.path=).*");

    /** The Kotlin compiler appends the module's name to internal functions, and each build tool chooses another. */
    private static final Pattern MODULE_SUFFIX = Pattern.compile("(#[^$#]*)\\$\\w+");

    /** The settings that the cost was measured with, as JVM options; a comparison has to use the same. */
    List<String> settings() {
        return testOptions(recorded.fingerprint()).stream()
                .filter(option -> SETTING.matcher(option).matches())
                .toList();
    }

    /**
     * The recorded cost, with the conditions that only reflect the launcher or the test's name replaced by today's.
     *
     * @param now the conditions of the measurement to compare with
     * @param body the test method, as {@code package.Class#method}
     */
    Recorded under(Fingerprint now, String body) {

        List<String> flags = Stream.concat(ownFlags(recorded.fingerprint()).stream(), testOptions(now).stream())
                .toList();

        // the only agent that is not inherited is the one for mocks, which comes and goes with a test dependency
        Fingerprint conditions = recorded.fingerprint().withAgentsOf(now);
        if (!conditions.flags().isEmpty()) {
            conditions = conditions.with(Map.of(Fingerprint.FLAGS, String.join(" ", flags)));
        }
        if (conditions.inside().isPresent() && countsTheSame(now, body)) {
            conditions = conditions.with(Map.of(Fingerprint.INSIDE, inside(now)));
        }
        return (countsBody(now, body) ? withBody(body) : recorded).with(conditions);
    }

    /** This entry with the steady totals that the test had in a shared JVM, if they were saved. */
    TestEntry inSharedJvm() {
        Counts alone = recorded.figures().steady().retaining(List.of());
        return recorded.metadata()
                .markers()
                .sharedTotals()
                .map(shared -> new TestEntry(baseline, name, recorded.shiftedBy(shared.minus(alone))))
                .orElse(this);
    }

    /** Whether both count the same methods or requests, or both count the body of their test. */
    boolean countsTheSame(Fingerprint now, String body) {
        String before = inside(recorded.fingerprint());
        String after = inside(now);
        if (now.countsRequests()) {
            return now.hasThreadsOf(recorded.fingerprint());
        }
        if (after.isEmpty()) {
            return false;
        }
        boolean bodies = countsBody(now, body) && recordedBody().isPresent();
        return bodies || withoutModule(before).equals(withoutModule(after));
    }

    /** Whether this entry's steady cost is higher than the other's in any metric that both have. */
    boolean exceeds(Recorded other) {
        return steadyChanges(other).anyMatch(change -> change < 0);
    }

    /** Whether the steady costs are equal in all metrics that both have, apart from the noise of built-in ones. */
    boolean costsTheSameAs(Recorded other) {
        return steadyChanges(other).allMatch(change -> change == 0);
    }

    private LongStream steadyChanges(Recorded other) {
        Counts change = other.figures().steady().minus(recorded.figures().steady());
        return recorded.figures().metricsSharedWith(other.figures()).stream()
                .mapToLong(metric -> metric.type().isBuiltIn()
                        ? recorded.movedTo(other, Measure.steady(metric))
                        : metric.of(change));
    }

    /** Whether the agent gave the same warnings as when this was recorded. In a shared JVM, it also warns of earlier tests. */
    boolean hasWarningsOf(RunMetadata now) {
        return recorded.metadata().warnings().equals(now.warnings());
    }

    /** Whether the test had these inputs when this was recorded. Those with settings are never recorded. */
    boolean has(TestInputs inputs) {
        return inputs.publicDigest().isPresent()
                && inputs.publicDigest().equals(recorded.fingerprint().testInputs());
    }

    /** The class in the test's name. */
    String className() {
        return name.substring(0, name.indexOf('#'));
    }

    /** The test method in the name, without parameter types, labels or a Kotlin module's name. */
    String methodName() {
        return sourceName(name);
    }

    /** Whether the method is the test itself. */
    boolean isBody(MethodKey method) {
        return recordedBody()
                .filter(body -> body.replaceFirst(DESCRIPTOR, "").equals(method.qualifiedName()))
                .isPresent();
    }

    /** The method in {@code package.Class#method}, without anything that a compiler or Postage has appended. */
    static String sourceName(String method) {
        return method.substring(method.indexOf('#') + 1).replaceFirst("(-[\\w-]{7})?([$(\\[].*)?$", "");
    }

    /** The test method as it was counted; empty if the test named other methods to count. */
    private Optional<String> recordedBody() {
        return Optional.of(inside(recorded.fingerprint()))
                .filter(method -> method.indexOf('#') == method.lastIndexOf('#'))
                .filter(method -> sourceName(method).equals(methodName()));
    }

    /** The entry with the test's own method under its current name, so that a rename does not show as growth. */
    private Recorded withBody(String body) {
        String className = body.substring(0, body.indexOf('#'));
        String method = body.substring(className.length() + 1).replaceFirst(DESCRIPTOR, "");
        TreeMap<MethodKey, Counts> methods = new TreeMap<>();
        Recorded renamed = recorded;
        for (MethodKey key : recorded.methods().keySet()) {
            MethodKey current = isBody(key) ? new MethodKey(className, method, key.descriptor()) : key;
            methods.merge(current, recorded.methods().get(key), Counts::plus);
            renamed = current.equals(key) ? renamed : renamed.withLinesMoved(key, current);
        }
        return renamed.with(methods, recorded.types());
    }

    private static boolean countsBody(Fingerprint now, String body) {
        return inside(now).equals(body);
    }

    private static String inside(Fingerprint conditions) {
        return conditions.inside().orElse("");
    }

    private static String withoutModule(String methods) {
        return MODULE_SUFFIX.matcher(methods).replaceAll("$1");
    }

    /** Postage's flags come first, and the last of them is never one that a test could have. */
    private static List<String> ownFlags(Fingerprint conditions) {
        List<String> flags = conditions.flags();
        int end = flags.size();
        while (end > 0
                && (SETTING.matcher(flags.get(end - 1)).matches()
                        || INHERITED.matcher(flags.get(end - 1)).matches())) {
            end--;
        }
        return flags.subList(0, end);
    }

    private static List<String> testOptions(Fingerprint conditions) {
        List<String> flags = conditions.flags();
        return flags.subList(ownFlags(conditions).size(), flags.size());
    }
}
