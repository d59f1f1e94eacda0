package dev.postage.report.compare.suites;

import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.result.Note;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.suite.EditedTests;
import dev.postage.report.verdict.suite.SameTestVerdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The base's versions of some edited tests, as they fare on the new code. The base supplies the compiled tests, their
 * helpers and their data, and the working tree the main code, the resources, the libraries and the build.
 *
 * @param trials by module, for those in which they could run
 * @param methods the table of methods that the trials' {@link ModuleBase#methodCosts} refer to
 */
record OldVersions(Map<String, Trial> trials, List<MethodKey> methods) {
    /** The rows of one of today's modules that another run should decide. */
    record Request(ModuleVerdict module, List<JudgedTest> rows) {}

    /** @param replaced as in {@link SameTestVerdict} */
    record Trial(ModuleVerdict old, Map<MethodKey, JudgedTest> replaced) {}

    static OldVersions none(SavedSuites before) {
        return new OldVersions(Map.of(), before.methodCosts().methods());
    }

    /** An edited test that has not grown runs with its class alone. */
    static Optional<RunRequest<Inquiry>> inTheirClasses(Inquiry known) {
        List<Request> asked = requests(known);
        SavedSuites before = known.comparison().before();
        Set<String> classes = asked.isEmpty() ? Set.of() : classesOf(asked, before);
        if (classes.isEmpty()) {
            return Optional.empty();
        }
        return RunRequest.of(runs(asked, Runs.Tests.OLD, classes), result -> {
            // a build may reach a class only through another, such as a suite
            boolean missed = result.later().isEmpty() && result.problem().isEmpty();
            return missed ? known : judge(asked, before.recounted(result.earlier()), result, known);
        });
    }

    static Optional<RunRequest<Inquiry>> inTheirModules(Inquiry known) {
        List<Request> asked = known.oldVersions().isPresent() ? List.of() : requests(known);
        if (asked.isEmpty()) {
            return Optional.empty();
        }
        return RunRequest.of(
                runs(asked, Runs.Tests.OLD_ON_NEW_CODE, Set.of()),
                result -> judge(asked, known.comparison().before(), result, known));
    }

    private static Runs runs(List<Request> asked, Runs.Tests tests, Set<String> classes) {
        List<ModuleVerdict> modules = asked.stream().map(Request::module).toList();
        return new Runs("to count edited tests as they were", tests, modules, classes);
    }

    private static List<Request> requests(Inquiry known) {
        BranchChange change = known.comparison().change();
        List<Request> requests = new ArrayList<>();
        for (ModuleVerdict module : known.first()) {
            List<JudgedTest> rows = known.hasOldTests(module)
                    ? EditedTests.toDecide(
                            module.verdict(), module.judge().commit(), change::mayAffect, module::changes)
                    : List.of();
            if (!rows.isEmpty()) {
                requests.add(new Request(module, rows));
            }
        }
        return requests;
    }

    static Optional<Note> noteOn(Optional<String> problem, SuiteComparison comparison) {
        return problem.map(reason ->
                Note.background("The tests of " + comparison.base() + " could not run on the new code: " + reason));
    }

    /**
     * Empty if the whole modules must run: other tests may prepare the growth of one that has broken a limit, any may
     * send a request, and a row such as a Cucumber step is in no test class.
     */
    private static Set<String> classesOf(List<Request> asked, SavedSuites before) {
        Set<String> reported = ReportedTest.classesOf(before.tests().ran());
        Set<String> classes = new TreeSet<>();
        for (Request request : asked) {
            for (JudgedTest row : request.rows()) {
                String name = request.module()
                        .namesAtBase(Set.of(BaseCommit.nameOf(row.cost())), before)
                        .findFirst()
                        .orElse(TestCost.nameOf(row.cost().method()));
                List<String> own = reported.stream()
                        .filter(type -> name.startsWith(type + ".") || name.startsWith(type + "$"))
                        .toList();
                if (own.isEmpty()
                        || row.editedGrowth().isPresent()
                        || row.cost().row().isRequest()) {
                    return Set.of();
                }
                classes.addAll(own);
            }
        }
        return Collections.unmodifiableSet(classes);
    }

    private static Inquiry judge(List<Request> asked, SavedSuites earlier, Runs.Counted result, Inquiry known)
            throws IOException, LimitException {
        SuiteComparison comparison = known.comparison();
        Map<String, SuiteCost> later = result.later();
        Map<String, Trial> trials = new LinkedHashMap<>();
        for (Request request : asked) {
            ModuleVerdict today = request.module();
            String module = today.module();
            if (later.containsKey(module)
                    && !later.get(module).tests().isEmpty()
                    && earlier.baselines().containsKey(module)) {
                ModuleVerdict old = ModuleVerdict.of(
                        module, comparison.judgeOf(module, earlier, later.get(module), result.ported()));
                trials.put(
                        module,
                        new Trial(
                                old,
                                EditedTests.decidedBy(
                                        old.verdict(),
                                        request.rows(),
                                        today.judge().base().newName(),
                                        comparison.edits())));
            }
        }
        return known.with(new OldVersions(trials, earlier.methodCosts().methods()))
                .noting(noteOn(result.problem(), comparison));
    }

    /** Today's keys of the rows that are decided in a module. */
    Set<MethodKey> decidedIn(String module) {
        return Stream.ofNullable(trials.get(module))
                .flatMap(trial -> trial.replaced().values().stream())
                .map(row -> row.cost().method())
                .collect(Collectors.toSet());
    }

    /** A module's base, in which the decided rows have the costs that their trial compared with. */
    ModuleBase baseOf(ModuleVerdict today) {
        ModuleBase base = today.judge().base();
        Map<String, String> costs = new HashMap<>(base.methodCosts());
        Stream.ofNullable(trials.get(today.module()))
                .forEach(trial -> trial.replaced()
                        .forEach((old, row) -> costs.put(
                                BaseCommit.nameOf(row.cost()),
                                trial.old()
                                        .judge()
                                        .base()
                                        .methodCosts()
                                        .get(TestCost.nameOf(old) + old.descriptor()))));
        return new ModuleBase(base.module(), base.baseline(), base.newName(), costs);
    }
}
