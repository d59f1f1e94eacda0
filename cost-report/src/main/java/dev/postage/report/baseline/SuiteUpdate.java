package dev.postage.report.baseline;

import dev.postage.report.code.changes.MainResources;
import dev.postage.report.code.changes.SavedCode;
import dev.postage.report.code.changes.TestDataDigest;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.Spread;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.RunCosts;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.runs.TimeEstimate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies a {@link Renewal} to the content of a baseline. */
final class SuiteUpdate {
    private static final List<Phase> PHASES = List.of(Phase.COLD, Phase.STEADY);

    private final SavedSuite earlier;
    private final SuiteCost suite;
    private final Renewal renewal;
    private final Map<MethodKey, Counts> methodCosts;
    private final SortedMap<String, Recorded> entries;
    private final Map<String, SavedSuite.Details> details;
    private final Map<String, Counts> drift = new HashMap<>();
    private final Set<String> rewritten = new HashSet<>();

    SuiteUpdate(SavedSuite earlier, SuiteCost suite, Renewal renewal) {
        this.earlier = earlier;
        this.suite = suite;
        this.renewal = renewal;
        this.entries = new TreeMap<>(earlier.file().scenarios());
        this.details = new HashMap<>(earlier.rows().details());
        this.methodCosts = SuiteCost.methodWork(suite.tests());
    }

    /** To be called once. */
    SavedSuite result() {
        SavedCode loaded = SavedCode.of(suite.code(), methodCosts);
        dropObsolete(loaded);
        boolean allRan = earlier.absentFrom(suite).stream()
                .noneMatch(entry -> entries.containsKey(entry) && details.containsKey(entry));
        if (allRan) {
            dropUnusedSetUps();
        }
        MainResources resources = earlier.code()
                .inventory()
                .resources()
                .updatedBy(suite.code().files().resources(), allRan || earlier.hasItsModulesIn(suite));
        SavedCode code = code(loaded, allRan)
                .completedBy(suite.code(), earlier.code(), allRan)
                .with(resources);
        suite.tests().stream().filter(test -> !test.row().unfinished()).forEach(this::renew);
        Set<String> current = entries.entrySet().stream()
                .map(entry -> Drift.digest(entry.getKey(), entry.getValue()))
                .collect(Collectors.toSet());
        Drift allDrift = earlier.rows().drift().plus(renewal.cause().orElse(""), drift, current);
        BaselineFile file = new BaselineFile(earlier.file().name(), true, entries);
        SavedRows rows = new SavedRows(file, details, allDrift.without(rewritten), Set.of());
        return new SavedSuite(rows, code, renewal.strict(), renewal.outside());
    }

    private void dropObsolete(SavedCode loaded) {
        Predicate<Fingerprint> outdated = earlier.outdatedBy(suite);
        entries.values().removeIf(entry -> outdated.test(entry.fingerprint()));
        // if one entry lacked the operating system, all others would have to repeat it
        Fingerprint now = suite.fingerprint();
        entries.replaceAll(
                (_, entry) -> PlatformChange.between(entry.fingerprint(), now).isEmpty() ? entry.with(now) : entry);
        if (suite.hasTests()) {
            entries.keySet().removeAll(earlier.vanishedFrom(suite).keySet());
        }
        suite.problems().leftOut().keySet().forEach(row -> PHASES.forEach(phase -> entries.remove(key(row, phase))));
        Set<String> deleted =
                new HashSet<>(earlier.code().retaining(loaded::knows).methodNames());
        deleted.removeAll(loaded.methodNames());
        earlier.absentFrom(suite).stream()
                .filter(entry -> deleted.contains(SavedSuite.rowName(entry)))
                .forEach(entries.keySet()::remove);
    }

    private void dropUnusedSetUps() {
        Set<String> ran = suite.tests().stream()
                .map(test -> TestCost.nameOf(test.method()))
                .collect(Collectors.toSet());
        entries.keySet()
                .removeIf(entry -> earlier.kind(entry) == RowKind.SET_UP && !ran.contains(SavedSuite.rowName(entry)));
    }

    private SavedCode code(SavedCode loaded, boolean allRan) {
        boolean changed = renewal.cause().isPresent()
                || hasNewClasses(loaded)
                || suite.tests().stream().anyMatch(test -> renewal.of(test) == Renewal.Action.REWRITE);
        boolean allRewritten = suite.tests().stream()
                .allMatch(test -> test.row().unfinished() || renewal.of(test) == Renewal.Action.REWRITE);
        if (allRan && allRewritten) {
            return loaded;
        }
        if (earlier.lacksMethodCosts(suite)) {
            // the costs of only some tests are better than none, and the others may have been deleted
            return earlier.code()
                    .retaining(name -> !loaded.knows(name))
                    .updatedBy(suite.code(), Optional.of(methodCosts));
        }
        Optional<Map<MethodKey, Counts>> costs =
                allRan || earlier.isMostlyIn(suite) ? Optional.of(methodCosts) : Optional.empty();
        SavedCode updated = earlier.code().updatedBy(suite.code(), costs);
        if (!changed) {
            // which classes a run loads is also nondeterministic
            Set<String> known = earlier.code().topLevelClasses();
            return updated.retaining(known::contains);
        }
        return allRan ? updated.retaining(loaded.topLevelClasses()::contains) : updated;
    }

    /**
     * Whether the tests used a class that the baseline lacks, such as a component that a framework has discovered, and
     * that no changed method leads to.
     */
    private boolean hasNewClasses(SavedCode loaded) {
        Stream<String> used = methodCosts.keySet().stream()
                .filter(code -> !code.name().equals(MethodCode.LIBRARY))
                .map(MethodKey::className);
        return used.anyMatch(name -> loaded.knows(name) && !earlier.code().knows(name));
    }

    private void renew(TestCost test) {
        Renewal.Action action =
                earlier.testData().hasOtherData(test, suite) ? Renewal.Action.REWRITE : renewal.of(test);
        switch (action) {
            case REWRITE -> rewrite(test);
            case DRIFT -> addDrift(test);
            case KEEP -> {}
        }
        if (suite.code().files().isComplete()) {
            TestDataDigest inputs = suite.code().files().data().get(test.method());
            Optional<String> digest = Optional.ofNullable(inputs).map(TestDataDigest::digest);
            boolean cutShort = test.isFailing()
                    && (action != Renewal.Action.KEEP || earlier.testData().wasFailing(test));
            Optional<String> data = cutShort ? Optional.of(digest.orElse("") + SavedTestData.FAILED) : digest;
            details.computeIfPresent(key(test.method(), Phase.COLD), (_, known) -> known.withData(data));
        }
    }

    private void addDrift(TestCost test) {
        Phase phase = test.available(Phase.STEADY);
        SavedSuite.Entry written = earlier.findAsWritten(test, phase).orElseThrow();
        double scale = (double) written.runs() / test.runs(phase).runs();
        Counts now = test.own(phase).map(total -> Math.round(scale * total));
        Counts before = written.own().plus(earlier.rows().drift().of(written.name(), written.costs()));
        drift.put(
                Drift.digest(written.name(), written.costs()), now.minus(before).filter(_ -> false));
    }

    private void rewrite(TestCost test) {
        for (Phase phase : PHASES) {
            entries.remove(key(test.method(), phase));
            details.remove(key(test.method(), phase));
            if (test.available(phase) == phase && test.runs(phase).runs() > 0) {
                add(test, phase);
            }
        }
    }

    private void add(TestCost test, Phase phase) {
        String key = key(test.method(), phase);
        RunCosts runs = test.runs(phase);
        List<DefaultLimit> limits = SuiteLimits.of(test, phase, suite.metrics());
        List<String> measured = suite.metrics().stream().map(MetricId::label).toList();
        Counts total = runs.total().retaining(measured);
        Recorded entry = new Recorded(
                new Figures(runs.runs(), total, Counts.ZERO, Counts.ZERO, suite.metrics()),
                Spread.none(total),
                Optional.empty(),
                new RecordedBreakdown(inJdk(test, phase), new TreeMap<>(), TimeEstimate.pricesId(), List.of()),
                new RecordedScope(suite.fingerprint(), Recorded.CoverageSize.NONE, Set.of()),
                limits);
        entries.put(key, entry);
        rewritten.add(Drift.digest(key, entry));
        if (test.details().isPresent()) {
            TestDetails known = test.details().get();
            Counts oneTime = known.oneTime(phase).retaining(measured);
            Optional<SavedSuite.Request> request = request(test, limits);
            boolean ownThread = request.isEmpty() && test.ownThread().isEmpty();
            Optional<Counts> scaffolding =
                    test.whole().map(all -> all.runs(phase).total().minus(total).filter(measured::contains));
            details.put(key, SavedSuite.Details.of(oneTime, known.arguments(), request, ownThread, scaffolding));
        }
    }

    private static SortedMap<MethodKey, Counts> inJdk(TestCost test, Phase phase) {
        Counts jdk = test.own(phase)
                .retaining(List.of())
                .minus(test.outsideJdk(phase))
                .positivePart();
        boolean known = test.details().filter(each -> !each.uses().isEmpty()).isPresent();
        return new TreeMap<>(known ? Map.of(SavedSuite.JDK, jdk) : Map.of());
    }

    private static Optional<SavedSuite.Request> request(TestCost test, List<DefaultLimit> limits) {
        List<String> limited =
                limits.stream().map(limit -> limit.metric().label()).toList();
        RowKind kind = test.row().kind();
        return kind == RowKind.TEST
                ? Optional.empty()
                : Optional.of(new SavedSuite.Request(kind, test.cheapest().filter(limited::contains)));
    }

    private static String key(MethodKey test, Phase phase) {
        return SavedSuite.key(TestCost.nameOf(test), test.descriptor(), phase);
    }
}
