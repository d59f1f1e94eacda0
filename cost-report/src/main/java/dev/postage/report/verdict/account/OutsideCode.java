package dev.postage.report.verdict.account;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.code.CodeDiff;
import dev.postage.report.cost.code.MethodCode;
import dev.postage.report.cost.code.ProjectCode;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.LargeGrowth.Site;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Relates the code of a suite, and its changes, to the work outside the rows. */
final class OutsideCode {
    private final ProjectCode code;
    private final List<CodeChange> changes;
    private final Map<MethodKey, Counts> inRows;

    /** The methods that belong to, or name, a class whose code ran in the background. */
    private final Set<MethodKey> nearBackground;

    OutsideCode(SuiteCost suite, SavedSuite baseline) {
        this.code = suite.code();
        this.changes = Stream.concat(
                        CodeDiff.between(baseline.code(), code).stream(), baseline.changedResources(suite).stream())
                .filter(change -> !change.ofTests())
                .toList();
        this.inRows = suite.methodCosts();
        Set<String> classes = background().map(MethodKey::className).collect(Collectors.toSet());
        this.nearBackground = code.methods().stream()
                .filter(method -> classes.contains(method.key().className())
                        || !Collections.disjoint(classes, method.classesUsed()))
                .map(MethodCode::key)
                .collect(Collectors.toSet());
    }

    /** A changed method that ran during startup or set-up, or else a file. */
    Optional<Site> causeAtStartup() {
        return likeliest(method -> outsideRows(method) > 0 && !ranInBackground(method))
                .or(this::changedFile);
    }

    /** A changed method that ran in the background, or else one that may have given it work, or else a file. */
    Optional<Site> causeInBackground() {
        return likeliest(this::ranInBackground)
                .or(() -> likeliest(method ->
                        nearBackground.contains(method) && code.executed().containsKey(method)))
                .or(this::changedFile);
    }

    Optional<Site> busiestInBackground() {
        return background().max(Comparator.comparingLong(this::outsideRows)).map(Site::of);
    }

    /** Whether a test uses the background's classes, or threads, waits or sockets. */
    boolean mayFeedBackground(TestCost test) {
        return test.dependsOnTiming()
                || !Collections.disjoint(
                        nearBackground, SuiteCost.methodCosts(List.of(test)).keySet());
    }

    private Optional<Site> likeliest(Predicate<MethodKey> eligible) {
        return changes.stream()
                .filter(change -> eligible.test(change.key()))
                .max(Comparator.comparing(CodeChange::callsMore).thenComparingLong(change -> outsideRows(change.key())))
                .map(Site::of);
    }

    private Optional<Site> changedFile() {
        return changes.stream()
                .filter(change -> change.kind().isFile())
                .findFirst()
                .map(Site::of);
    }

    private Stream<MethodKey> background() {
        return code.methods().stream().map(MethodCode::key).filter(this::ranInBackground);
    }

    private boolean ranInBackground(MethodKey method) {
        return code.otherThreads().containsKey(method) && outsideRows(method) > 0;
    }

    private long outsideRows(MethodKey method) {
        return code.executed().getOrDefault(method, 0L)
                - inRows.getOrDefault(method, Counts.ZERO).instructions();
    }
}
