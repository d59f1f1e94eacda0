package dev.postage.report.cost.suite;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.EditedMethod;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.changes.ProjectCode;
import dev.postage.report.code.classes.InliningMethod;
import dev.postage.report.code.classes.InliningMethod.Origin;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The methods of a suite that contain copies of changed Kotlin inline functions. Nothing calls such a function, so it
 * is taken to run wherever a method with a copy does.
 */
public record InlinedChanges(Map<MethodKey, Caller> callers) {
    public static final InlinedChanges NONE = new InlinedChanges(Map.of());

    /** A copy in a test cannot be checked if the testing libraries do this many times the work of all other code. */
    private static final int DROWNING_FACTOR = 10;

    /** A method with copies of these functions. It is unedited if only those copies differ from the base. */
    public record Caller(boolean ofTests, boolean unedited, List<CodeChange> functions) {}

    /**
     * Finds those in one run of a module's tests.
     *
     * @param today the module's own code. The run may have had the base's tests instead, whose copies are outdated
     * @param atBase the {@linkplain InliningMethod#ownDigest own digests} of the base's methods
     */
    public static InlinedChanges of(ProjectCode run, ProjectCode today, Edits edits, Set<String> atBase) {
        Map<Origin, List<CodeChange>> edited = kotlinLinesOf(edits);
        if (edited.isEmpty()) {
            return NONE;
        }
        Set<MethodCode> ran = Set.copyOf(run.methods());
        Map<MethodKey, Caller> callers = new HashMap<>();
        for (InliningMethod each :
                InliningMethod.in(today.files().loaded(), today.files().built())) {
            MethodCode method = each.method();
            List<CodeChange> functions = each.origins().stream()
                    .flatMap(line -> edited.getOrDefault(line, List.of()).stream())
                    .distinct()
                    .sorted(Comparator.comparing(CodeChange::key))
                    .toList();
            if (!functions.isEmpty() && (!method.ofTests() || ran.contains(method))) {
                callers.put(method.key(), new Caller(method.ofTests(), atBase.contains(each.ownDigest()), functions));
            }
        }
        return new InlinedChanges(callers);
    }

    private static Map<Origin, List<CodeChange>> kotlinLinesOf(Edits edits) {
        Map<Origin, List<CodeChange>> lines = new HashMap<>();
        for (EditedMethod method : edits.methods().values()) {
            CodeChange change = method.change();
            for (int line : change.sourceFile().endsWith(".kt") ? method.lines() : Set.<Integer>of()) {
                Origin origin = Origin.of(change.key().className(), change.sourceFile(), line);
                lines.computeIfAbsent(origin, _ -> new ArrayList<>()).add(change);
            }
        }
        return lines;
    }

    /** The changed functions, each once. */
    public Stream<CodeChange> functions() {
        return callers.values().stream()
                .flatMap(caller -> caller.functions.stream())
                .distinct();
    }

    /** Whether a method has other bytecode only because of its copies. */
    public boolean isUnedited(MethodKey method) {
        return callers.containsKey(method) && callers.get(method).unedited;
    }

    /** The function that was edited in place of an unedited caller; empty if there are several. */
    public Optional<CodeChange> editBehind(CodeChange caller) {
        List<CodeChange> edited = Stream.ofNullable(callers.get(caller.key()))
                .filter(Caller::unedited)
                .flatMap(each -> each.functions.stream())
                .filter(function -> !isUnedited(function.key()))
                .toList();
        return edited.stream().findFirst().filter(_ -> edited.size() == 1);
    }

    /** Whether a row ran a copy in the test code, whose work the agent counts as scaffolding. */
    public boolean areInTestCodeOf(TestCost row) {
        return usesOf(row).map(use -> callers.get(use.code())).anyMatch(caller -> caller != null && caller.ofTests);
    }

    /** The same suite, in whose rows each function has run, with the cost of its caller as its weight. */
    public SuiteCost addTo(SuiteCost suite) {
        return callers.isEmpty()
                ? suite
                : suite.withTests(suite.tests().stream().map(this::addTo).toList());
    }

    private TestCost addTo(TestCost row) {
        List<TestDetails.Use> uses = usesOf(row).collect(Collectors.toCollection(ArrayList::new));
        usesOf(row).filter(use -> callers.containsKey(use.code())).forEach(use -> {
            Caller caller = callers.get(use.code());
            boolean unmeasured = caller.ofTests ? isDrownedOut(row) : use.scaffolding();
            caller.functions.forEach(function -> uses.add(new TestDetails.Use(function.key(), use.cost(), unmeasured)));
        });
        return row.with(
                row.runs(),
                row.details().map(known -> known.with(uses, known.inclusive())),
                row.whole().map(this::addTo));
    }

    private static boolean isDrownedOut(TestCost row) {
        long testing = inLibraries(row.withScaffolding()) - inLibraries(row);
        return testing > DROWNING_FACTOR * (instructions(row.withScaffolding(), _ -> true) - testing);
    }

    /** Leaves out Kotlin's standard library, because the copies call it too. */
    private static long inLibraries(TestCost row) {
        return instructions(
                row,
                code -> code.name().equals(MethodCode.LIBRARY)
                        && !code.className().startsWith("kotlin-stdlib"));
    }

    private static long instructions(TestCost row, Predicate<MethodKey> code) {
        return usesOf(row)
                .filter(use -> code.test(use.code()))
                .mapToLong(use -> use.cost().instructions())
                .sum();
    }

    private static Stream<TestDetails.Use> usesOf(TestCost row) {
        return row.details().stream().flatMap(details -> details.uses().stream());
    }
}
