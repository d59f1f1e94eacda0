package dev.postage.report.result;

import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.MethodGap;
import dev.postage.report.verdict.overall.Gaps;
import dev.postage.report.verdict.overall.MethodEvidence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How much of a change a report has checked. The verdict, the table and the last line all count these rows.
 *
 * @param rows one for each new or changed method with its lambdas, the most important first
 * @param noticed the methods that a notice on an edited test names
 */
public record PatchCoverage(List<Row> rows, Set<MethodKey> noticed) {
    /** A method whose cost has moved by this many per cent matters more than one that was not checked. */
    public static final int NOTABLE_PERCENT = 5;

    private static final Set<String> BOILERPLATE = Set.of("equals", "hashCode", "toString");

    /**
     * One changed method.
     *
     * @param method its costs; empty if the check was against a saved baseline
     * @param gap why it was not checked; empty if it was
     * @param lambda present if only this lambda of it has that gap
     * @param isNew whether it has a gap only because it has no earlier cost
     */
    public record Row(
            ChangedCode code,
            Optional<ChangedMethod> method,
            Optional<MethodGap> gap,
            Optional<ChangedCode> lambda,
            boolean isNew) {
        /** Its cost where that matters most; empty if it has none. */
        public Optional<ChangedMethod.Compared> cost() {
            return method.flatMap(own -> own.costs().stream().findFirst());
        }

        /** Whether its tests at the base could not be compared, and its calls now cost more. */
        public boolean mayHaveGrown() {
            return method.stream().flatMap(own -> own.costs().stream()).anyMatch(ChangedMethod.Compared::mayHaveGrown);
        }

        private int rank() {
            boolean moved = cost().filter(cost -> Math.abs(cost.percent()) >= NOTABLE_PERCENT)
                    .isPresent();
            if (moved
                    || mayHaveGrown()
                    || method.filter(ChangedMethod::needsAttention).isPresent()) {
                return 0;
            }
            if (BOILERPLATE.contains(code.method().orElse(""))) {
                return 3;
            }
            return gap.isPresent() && !isNew ? 1 : 2;
        }

        /** Without a cost, only the size of the edit shows what matters. */
        private long unmeasuredLines() {
            return method.filter(own -> own.costs().isEmpty()).stream()
                    .flatMap(own -> own.lines().stream())
                    .filter(ChangedMethod.Line::changed)
                    .count();
        }
    }

    public static PatchCoverage of(Contents report) {
        ChangedMethodChecks checks = new ChangedMethodChecks(report);
        Map<ChangedCode, Optional<ChangedMethod>> methods = new LinkedHashMap<>();
        report.findings(ChangedMethod.class).forEach(method -> methods.put(method.code(), Optional.of(method)));
        Owners owners = new Owners(methods);
        Set<ChangedCode> inSuites = checks.all().stream().map(owners::of).collect(Collectors.toSet());
        Map<ChangedCode, ChangedCode> unchecked = new HashMap<>();
        checks.unchecked().forEach(code -> unchecked.putIfAbsent(owners.of(code), code));
        Set<ChangedCode> unmeasured =
                checks.unmeasured().stream().map(owners::of).collect(Collectors.toSet());
        Map<MethodKey, MethodGap> gaps = gaps(report);
        MethodEvidence evidence = checks.evidence();
        List<Row> rows = new ArrayList<>();
        methods.forEach((code, method) -> {
            Optional<ChangedCode> part = Optional.ofNullable(unchecked.get(code));
            rows.add(
                    inSuites.contains(code)
                            ? new Row(
                                    code,
                                    method,
                                    // a suite that has checked it cannot know of the base's deleted tests
                                    part.map(own -> gaps.getOrDefault(own.key(), MethodGap.CHANGED_TESTS)),
                                    part.filter(own -> own.hasLambdaName() && !code.hasLambdaName()),
                                    part.isPresent() && !unmeasured.contains(code))
                            : outsideSuites(method.orElseThrow(), evidence));
        });
        rows.sort(Comparator.comparingInt(Row::rank)
                .thenComparing(row -> row.cost().isEmpty())
                .thenComparingLong(row -> -row.unmeasuredLines()));
        return new PatchCoverage(List.copyOf(rows), noticedIn(report));
    }

    private static Set<MethodKey> noticedIn(Contents report) {
        return report.suites().stream()
                .flatMap(suite -> suite.checked().compared().notChecked().stream())
                .flatMap(row -> row.growth().stream())
                .map(growth -> growth.code().key())
                .collect(Collectors.toSet());
    }

    private static Row outsideSuites(ChangedMethod method, MethodEvidence evidence) {
        boolean isNew = method.wasAdded() && !method.costs().isEmpty();
        MethodGap reason = isNew ? MethodGap.NEW_TESTS : MethodGap.CHANGED_TESTS;
        if (method.costs().isEmpty()) {
            reason = MethodGap.UNMEASURED;
        }
        Optional<MethodGap> gap = evidence.checks(method.code().key(), false) ? Optional.empty() : Optional.of(reason);
        return new Row(method.code(), Optional.of(method), gap, Optional.empty(), isNew && gap.isPresent());
    }

    private static Map<MethodKey, MethodGap> gaps(Contents report) {
        MethodGap untested = whyUntested(report);
        Map<MethodKey, MethodGap> gaps = new HashMap<>();
        for (TestSuite suite : report.suites()) {
            for (Checked.Method method : suite.checked().compared().changedMethods()) {
                // earlier releases stored no reason
                MethodGap gap = method.reason()
                        .orElse(
                                method.checked() || method.measured().isPresent()
                                        ? MethodGap.CHANGED_TESTS
                                        : MethodGap.UNMEASURED);
                gaps.merge(
                        method.code().key(),
                        gap == MethodGap.NO_TEST ? untested : gap,
                        (one, other) -> Collections.max(List.of(one, other)));
            }
        }
        return gaps;
    }

    /** The reason for a method that no counted test has run. */
    private static MethodGap whyUntested(Contents report) {
        Gaps missing = report.gaps();
        if (!missing.modules().isEmpty() || !missing.tests().isEmpty()) {
            return MethodGap.UNCOUNTED_TESTS;
        }
        boolean skippedTests = report.differences().orElse(Differences.NONE).hasNote(Note.Topic.TESTS_NOT_RUN);
        return skippedTests ? MethodGap.TESTS_NOT_RUN : MethodGap.NO_TEST;
    }

    /** The rows that were not checked. */
    public List<Row> unchecked() {
        return rows.stream().filter(row -> row.gap().isPresent()).toList();
    }

    /**
     * Whether a method has lost the tests that could compare it, and now costs more. Tests that fail or vary can
     * explain that, and an edited test that has grown gets a notice of its own.
     */
    public boolean hasUnexplainedGrowth() {
        Set<MethodGap> excuses = Set.of(MethodGap.FAILING_TESTS, MethodGap.VARYING_TESTS);
        return unchecked().stream()
                .filter(Row::mayHaveGrown)
                .anyMatch(row -> !excuses.contains(row.gap().orElseThrow())
                        && !noticed.contains(row.code().key()));
    }

    /** How many rows were checked. */
    public int checked() {
        return rows.size() - unchecked().size();
    }

    /** Finds the row to which a method or lambda belongs, and adds one if there is none. */
    private static final class Owners {
        private final Map<ChangedCode, Optional<ChangedMethod>> methods;
        private final Map<String, List<ChangedCode>> families = new HashMap<>();

        Owners(Map<ChangedCode, Optional<ChangedMethod>> methods) {
            this.methods = methods;
            methods.keySet().forEach(code -> family(code).add(code));
        }

        ChangedCode of(ChangedCode code) {
            List<ChangedCode> family = family(code);
            Optional<ChangedCode> owner = family.stream()
                    .filter(other -> other.key().equals(code.key()))
                    .findFirst()
                    .or(() ->
                            family.stream().filter(other -> spans(other, code)).findFirst())
                    .or(() -> code.hasLambdaName() ? family.stream().findFirst() : Optional.empty());
            if (owner.isEmpty()) {
                family.add(code);
                methods.put(code, Optional.empty());
            }
            return owner.orElse(code);
        }

        private boolean spans(ChangedCode owner, ChangedCode code) {
            return methods.get(owner).stream()
                    .flatMap(method -> method.lines().stream())
                    .anyMatch(own -> code.line().equals(Optional.of(own.line())));
        }

        private List<ChangedCode> family(ChangedCode code) {
            return families.computeIfAbsent(code.family(), _ -> new ArrayList<>());
        }
    }
}
