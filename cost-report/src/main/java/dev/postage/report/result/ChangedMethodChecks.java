package dev.postage.report.result;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.verdict.MethodGrowth;
import dev.postage.report.verdict.overall.MethodEvidence;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Works out which of the changed methods in a report its tests and scenarios have checked. */
public record ChangedMethodChecks(Contents report) {
    /** The changed methods of all suites, each with its lambdas as one. */
    public List<ChangedCode> all() {
        return withoutRepeats(methods(_ -> true));
    }

    /** The changed methods that no {@link MethodEvidence} checks. */
    public List<ChangedCode> unchecked() {
        return withoutRepeats(uncheckedCode());
    }

    /** Like {@link #unchecked}, but lists each lambda separately. */
    List<ChangedCode> uncheckedCode() {
        Set<ChangedCode> checked = Set.copyOf(methods(Checked.Method::checked));
        MethodEvidence evidence = evidence();
        return methods(method -> !evidence.checks(method.code().key(), checked.contains(method.code())));
    }

    MethodEvidence evidence() {
        // only the table knows the work in other modules, and at the base
        Set<MethodKey> partial = report.findings(ChangedMethod.class).stream()
                .filter(method ->
                        ownCosts(method).anyMatch(cost -> cost.uncompared().isPresent()))
                .map(method -> method.code().key())
                .collect(Collectors.toSet());
        Set<MethodKey> inScenarios = report.measured().stream()
                .filter(measured -> measured.before().isPresent() && RowResult.of(measured) != RowResult.NOT_CHECKED)
                .map(Measured::causes)
                .flatMap(causes -> Stream.concat(
                        causes.topMethods().stream().map(Causes.MethodCost::method),
                        causes.changedMethods().orElse(List.of()).stream()
                                .filter(MethodGrowth::grew)
                                .map(MethodGrowth::method)))
                .collect(Collectors.toSet());
        Set<MethodKey> compared = report.findings(ChangedMethod.class).stream()
                .filter(method -> ownCosts(method)
                        .anyMatch(cost -> cost.before().isPresent()
                                && cost.uncompared().isEmpty()
                                && cost.after().calls() > 0))
                .map(method -> method.code().key())
                .collect(Collectors.toSet());
        Set<String> blamed = Stream.concat(
                        report.measured().stream()
                                .flatMap(measured -> measured.culprits().lines().stream())
                                .map(line -> line.className() + "#" + line.method()),
                        report.suites().stream()
                                .flatMap(suite -> suite.causes().stream())
                                .filter(cause -> cause.indirect().isEmpty()
                                        && partial.contains(cause.code().key()))
                                .map(cause -> cause.code().key().qualifiedName()))
                .collect(Collectors.toSet());
        return new MethodEvidence(compared, partial, inScenarios, blamed);
    }

    /**
     * The {@link #unchecked} that a reader must hear about. A new method has no earlier cost, so it is enough
     * that it was measured, unless the exit code says otherwise.
     */
    public List<ChangedCode> unmeasured() {
        if (report.differences().isEmpty()
                || report.suites().stream().anyMatch(suite -> suite.checked().required())) {
            return unchecked();
        }
        Set<MethodKey> measured = Stream.concat(
                        methods(method -> method.measured().isPresent()).stream(),
                        report.findings(ChangedMethod.class).stream()
                                .filter(method -> ownCosts(method).findAny().isPresent())
                                .map(ChangedMethod::code))
                .filter(code -> code.kind() == CodeChange.Kind.ADDED)
                .map(ChangedCode::key)
                .collect(Collectors.toSet());
        return withoutRepeats(uncheckedCode().stream()
                .filter(code -> !measured.contains(code.key()))
                .toList());
    }

    /** Anonymous classes share their costs, so only a suite knows which of them its tests ran. */
    private static Stream<ChangedMethod.Compared> ownCosts(ChangedMethod method) {
        boolean shared = SourceNames.isAnonymous(method.code().className());
        return method.costs().stream().filter(cost -> !shared || !cost.in().equals(MethodWorkload.TESTS));
    }

    private List<ChangedCode> methods(Predicate<Checked.Method> chosen) {
        return report.suites().stream()
                .flatMap(suite -> suite.checked().compared().changedMethods().stream())
                .filter(chosen)
                .map(Checked.Method::code)
                .distinct()
                .toList();
    }

    /** Lists each method once. A lambda is kept only if neither its method nor another of its lambdas is listed. */
    private static List<ChangedCode> withoutRepeats(List<ChangedCode> methods) {
        Set<String> listed = methods.stream()
                .filter(code -> !code.hasLambdaName())
                .map(ChangedCode::family)
                .collect(Collectors.toCollection(HashSet::new));
        List<ChangedCode> kept = new ArrayList<>();
        for (ChangedCode code : methods) {
            if (!code.hasLambdaName() || listed.add(code.family())) {
                kept.add(code);
            }
        }
        return kept;
    }
}
