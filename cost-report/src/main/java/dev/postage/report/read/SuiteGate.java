package dev.postage.report.read;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.Renewal;
import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.code.changes.ChangedMethods;
import dev.postage.report.code.changes.CodeDiff;
import dev.postage.report.code.changes.MainResources;
import dev.postage.report.code.changes.SavedCode;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.files.Spelling;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import dev.postage.report.verdict.SuiteComparability;
import dev.postage.report.verdict.cause.Base;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.Rerun;
import dev.postage.report.verdict.overall.OutsideGrowth;
import dev.postage.report.verdict.overall.SuiteCoverageFinder;
import dev.postage.report.verdict.suite.BaselineLacks;
import dev.postage.report.verdict.suite.GateRule;
import dev.postage.report.verdict.suite.RenewalPlanner;
import dev.postage.report.verdict.suite.SuiteJudge;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks a suite against the limits and the baseline that the user asked for, and saves it as a baseline.
 *
 * @param directory the working directory, which holds the folder of baselines
 * @param limits as the user wrote them: {@code GLOB:METRIC<=VALUE}
 * @param baseline the {@linkplain Baselines#isName valid} name of the baseline to compare with
 * @param savedBaseline the valid name of the baseline to save
 * @param strict whether small growth fails too; empty to do as the baseline says
 */
public record SuiteGate(
        Path directory,
        List<String> limits,
        Optional<String> baseline,
        Optional<String> savedBaseline,
        Optional<Boolean> strict) {

    /**
     * Judges the suite. The baseline may be missing only if one is being saved; the result then names none.
     *
     * @param rerun a second run of some or all tests, which can show that their growth was noise
     * @throws LimitException if a limit is malformed or cannot apply to this suite
     * @throws IOException if the baseline is missing or damaged, or the second run had other code or conditions
     */
    public JudgedSuite judge(SuiteCost suite, Optional<SuiteCost> rerun) throws LimitException, IOException {
        if (rerun.isPresent()) {
            requireSameCode(suite, rerun.get());
        }
        Optional<SavedSuite> recorded = readBaseline().map(saved -> saved.renamedFor(suite));
        Rerun second = new Rerun.NotTried();
        if (recorded.isPresent() && rerun.isPresent()) {
            SavedSuite saved = recorded.get();
            second = Rerun.of(saved.comparable(rerun.get()), ChangedMethods.between(saved.code(), suite.code()));
        }
        JudgedSuite judged = judge(suite, recorded, second, new Base.Saved());
        return judged.isCompared()
                ? judged.with(judged.coverage().withLacking(BaselineLacks.of(recorded.orElseThrow(), suite)))
                : judged;
    }

    /**
     * Judges a suite against another commit, without any file.
     *
     * @param recorded that commit's counts, with the names that its tests have in the suite; empty if it has none
     */
    public static JudgedSuite judge(
            SuiteCost suite,
            Optional<SavedSuite> recorded,
            BaseCommit base,
            Rerun rerun,
            List<String> limits,
            boolean strict)
            throws LimitException, IOException {
        Optional<String> name = recorded.map(saved -> saved.file().name());
        return new SuiteGate(Path.of(""), limits, name, Optional.empty(), Optional.of(strict))
                .judge(suite, recorded, rerun, base);
    }

    private JudgedSuite judge(SuiteCost suite, Optional<SavedSuite> recorded, Rerun rerun, Base base)
            throws LimitException, IOException {
        JudgedSuite checked =
                check(recorded.map(saved -> saved.comparable(suite)).orElseGet(suite::withScaffolding), recorded, base);
        JudgedSuite judged = recorded.map(saved -> new GateRule(saved, isStrict(recorded), rerun, base).apply(checked))
                .orElse(checked);
        return new SuiteCoverageFinder(
                        judged, judged.isCompared() ? recorded : Optional.empty(), isStrict(recorded), base)
                .withCoverage();
    }

    private boolean isStrict(Optional<SavedSuite> saved) {
        return strict.or(() -> saved.map(SavedSuite::strict)).orElse(false);
    }

    /**
     * Checks that the baseline can reveal every changed method of a suite.
     *
     * @throws IOException if there is none, or if it or the suite knows only the classes that the tests loaded
     */
    public void requireAllCode(SuiteCost suite) throws IOException {
        if (!suite.code().files().isComplete()
                || readBaseline()
                        .filter(saved -> saved.code().inventory().complete())
                        .isEmpty()) {
            throw new IOException(
                    "--require-checked needs a baseline that lists all of the project's classes. Save and check it with the counts files inside the build's folder, such as target/postage");
        }
    }

    /** Rejects a second run of different code, because counts from before a change would clear every regression. */
    private static void requireSameCode(SuiteCost suite, SuiteCost rerun) throws IOException {
        MainResources resources = rerun.code().files().resources();
        if (!suite.fingerprint().differencesTo(rerun.fingerprint()).isEmpty()
                || !resources
                        .changesSince(suite.code().files().resources(), false)
                        .isEmpty()
                || !CodeDiff.between(SavedCode.of(suite.code(), Map.of()), rerun.code())
                        .isEmpty()) {
            throw new IOException(
                    "the second run of the tests had different code or conditions, so it says nothing about the first. Run the same build twice, with the same JDK and options");
        }
    }

    private JudgedSuite check(SuiteCost suite, Optional<SavedSuite> recorded, Base base)
            throws LimitException, IOException {
        List<ScopedLimit> parsed = new ArrayList<>();
        for (String text : limits) {
            // when only saving, a limit on growth merely selects the entries to rewrite
            if (baseline.isPresent()
                    || savedBaseline.isEmpty()
                    || !ScopedLimit.parse(text).limit().needsBaseline()) {
                parsed.add(LimitValidator.applicable(text, suite, baseline.isPresent()));
            }
        }
        JudgedSuite judged = new SuiteJudge(recorded, parsed).judge(suite);
        for (JudgedTest test : judged.tests()) {
            for (LimitCheck check : test.checks()) {
                LimitValidator.requireMeasured(check.limit().measure().id(), suite);
            }
        }
        if (base instanceof Base.Saved
                && recorded.isPresent()
                && recorded.get().file().scenarios().isEmpty()) {
            // the judge takes the conditions from the entries, and this baseline has none
            Fingerprint conditions = named(recorded.get().file().name()).conditions();
            SuiteComparability comparability =
                    judged.comparability().withDifferences(conditions.differencesTo(suite.fingerprint()));
            return new JudgedSuite(
                    suite, comparability, judged.tests(), judged.causes(), judged.notices(), judged.coverage());
        }
        return judged;
    }

    /**
     * Saves the baseline, if one is to be saved and the counts are complete.
     *
     * @return the file that was written
     * @throws IOException if it cannot be written
     */
    public Optional<Path> save(SuiteCost suite) throws IOException {
        if (savedBaseline.isEmpty() || !suite.isComplete()) {
            return Optional.empty();
        }
        SuiteBaseline target = named(savedBaseline.get());
        Optional<SavedSuite> earlier = target.read().map(saved -> saved.renamedFor(suite));
        Renewal renewal = renewal(suite, earlier);
        target.save(
                suite, renewal.with(earlier.isEmpty() ? suite.outside() : OutsideGrowth.renewed(earlier.get(), suite)));
        return Optional.of(target.file());
    }

    private Renewal renewal(SuiteCost suite, Optional<SavedSuite> earlier) throws IOException {
        boolean strictly = isStrict(earlier);
        if (earlier.filter(it -> it.strict() == strictly).isEmpty()) {
            return Renewal.complete(strictly);
        }
        SavedSuite saved = earlier.get();
        List<ScopedLimit> given = new ArrayList<>();
        for (String text : limits) {
            try {
                given.add(ScopedLimit.parse(text));
            } catch (LimitException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        JudgedSuite checked = new SuiteJudge(earlier, given).judge(saved.comparable(suite));
        return checked.isCompared()
                ? RenewalPlanner.plan(
                        saved,
                        suite,
                        new GateRule(saved, strictly, new Rerun.NotTried(), new Base.Saved()).apply(checked))
                : Renewal.complete(strictly);
    }

    /**
     * How many tests {@link #save} would drop from the baseline: those that did not run now and have other conditions.
     *
     * @throws IOException if the baseline is damaged
     */
    public long droppedBySaving(SuiteCost suite) throws IOException {
        return savedBaseline.isPresent() && suite.isComplete()
                ? named(savedBaseline.get()).droppedBySaving(suite)
                : 0;
    }

    /**
     * Checks that the baseline can be saved, so that the command fails before it reads any file.
     *
     * @throws IOException if {@link #save} could not write its file
     */
    public void requireWritable() throws IOException {
        if (savedBaseline.isPresent()) {
            named(savedBaseline.get()).requireWritable();
        }
    }

    private Optional<SavedSuite> readBaseline() throws IOException {
        if (baseline.isEmpty()) {
            return Optional.empty();
        }
        SuiteBaseline source = named(baseline.get());
        Optional<SavedSuite> content = source.read();
        if (content.isEmpty() && savedBaseline.isEmpty()) {
            throw new IOException("the baseline " + directory.relativize(source.file()) + " does not exist."
                    + Spelling.hint(source.file(), ".tests") + " Save it with --save-baseline " + baseline.get());
        }
        return content;
    }

    private SuiteBaseline named(String name) {
        return new SuiteBaseline(new Baselines(directory.resolve("baselines")), name);
    }
}
