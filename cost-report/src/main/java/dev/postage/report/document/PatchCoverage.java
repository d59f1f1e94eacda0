package dev.postage.report.document;

import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.MethodGap;
import dev.postage.report.verdict.account.MethodEvidence;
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
 */
public record PatchCoverage(List<Row> rows) {
    /** A method whose cost has moved by this many per cent matters more than one that was not checked. */
    public static final int NOTABLE_PERCENT = 5;

    /** Is among the {@link Upgrade#background} notes of a change to nothing but tests, documents and the build. */
    public static final String SAME_MAIN_CODE = "No source file or resource of the main code has changed.";

    /** Is part of the note on tests that the build has, but did not run. */
    public static final String TESTS_NOT_RUN = " did not run. To count them too";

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
            return BOILERPLATE.contains(code.method().orElse("")) ? 3 : gap.isPresent() && !isNew ? 1 : 2;
        }

        /** Without a cost, only the size of the edit tells what matters. */
        private long unmeasuredLines() {
            return method.filter(own -> own.costs().isEmpty()).stream()
                    .flatMap(own -> own.lines().stream())
                    .filter(ChangedMethod.Line::changed)
                    .count();
        }
    }

    public static PatchCoverage of(ReportDocument report) {
        Account account = new Account(report);
        Map<ChangedCode, Optional<ChangedMethod>> methods = new LinkedHashMap<>();
        ChangedMethod.in(report).forEach(method -> methods.put(method.code(), Optional.of(method)));
        Owners owners = new Owners(methods);
        Set<ChangedCode> inSuites =
                account.changedMethods().stream().map(owners::of).collect(Collectors.toSet());
        Map<ChangedCode, ChangedCode> unchecked = new HashMap<>();
        account.uncheckedMethods().forEach(code -> unchecked.putIfAbsent(owners.of(code), code));
        Set<ChangedCode> unmeasured =
                account.unmeasuredMethods().stream().map(owners::of).collect(Collectors.toSet());
        Map<MethodKey, MethodGap> gaps = gaps(report);
        MethodEvidence evidence = account.evidence();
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
        return new PatchCoverage(List.copyOf(rows));
    }

    private static Row outsideSuites(ChangedMethod method, MethodEvidence evidence) {
        boolean isNew = method.wasAdded() && !method.costs().isEmpty();
        MethodGap reason =
                isNew ? MethodGap.NEW_TESTS : method.costs().isEmpty() ? MethodGap.UNMEASURED : MethodGap.CHANGED_TESTS;
        Optional<MethodGap> gap = evidence.checks(method.code().key(), false) ? Optional.empty() : Optional.of(reason);
        return new Row(method.code(), Optional.of(method), gap, Optional.empty(), isNew && gap.isPresent());
    }

    private static Map<MethodKey, MethodGap> gaps(ReportDocument report) {
        Account account = new Account(report);
        boolean lacksCounts =
                !account.uncheckedModules().isEmpty() || !account.missingTests().isEmpty();
        boolean ranAll = report.upgrade().stream()
                .flatMap(upgrade -> upgrade.notes().stream())
                .noneMatch(note -> note.contains(TESTS_NOT_RUN));
        MethodGap untested =
                lacksCounts ? MethodGap.UNCOUNTED_TESTS : ranAll ? MethodGap.NO_TEST : MethodGap.TESTS_NOT_RUN;
        Map<MethodKey, MethodGap> gaps = new HashMap<>();
        for (TestSuite suite : report.suites()) {
            for (Checked.Method method : suite.checked().changedMethods()) {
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

    /** The rows that were not checked. */
    public List<Row> unchecked() {
        return rows.stream().filter(row -> row.gap().isPresent()).toList();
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
            return families.computeIfAbsent(code.family(), name -> new ArrayList<>());
        }
    }
}
