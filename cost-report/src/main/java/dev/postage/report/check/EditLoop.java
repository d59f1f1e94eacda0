package dev.postage.report.check;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.console.ConsoleProgress;
import dev.postage.report.console.ResultWriter;
import dev.postage.report.console.Session;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.lines.LineChanges;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.section.comparison.GainSections;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.LineRun;
import dev.postage.report.measure.Request;
import dev.postage.report.result.Result;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * {@code --watch}: measures again after each compilation. One JVM gives a quick answer, by line, for each scenario that
 * ran a changed class. The usual runs of all scenarios follow, for the verdict. One round runs at a time.
 */
public final class EditLoop {
    private static final int MAX_NAMED = 4;

    private final WatchedJob watched;
    private final Console console;

    /** By the name of a result. */
    private final Map<String, Shown> shown = new HashMap<>();

    private Previews previews;

    /** The scenarios whose changed lines this round has shown in a preview. */
    private final Set<String> previewed = new HashSet<>();

    private boolean started;
    private boolean reported;

    /**
     * What the user last saw of a scenario.
     *
     * @param cost from its last full measurement
     * @param total the steady instructions, objects and bytes, which may be from a quick answer since
     * @param outdated whether it has run a class that has changed since these lines were measured
     */
    private record Shown(Cost cost, Counts total, LineCosts lines, boolean outdated) {}

    public EditLoop(WatchedJob watched) {
        this.watched = watched;
        this.console = job().gate().session().console();
        this.previews = new Previews(job().request().owners());
    }

    /**
     * Runs until it is interrupted, or nobody reads its output any more.
     *
     * @throws LaunchException if the command is ending
     * @throws IOException if the class path cannot be read
     */
    public int run() throws LaunchException, IOException, InterruptedException {
        if (watched.classPath().isEmpty()) {
            throw new UsageException(
                    "--watch needs class folders or jars to watch. Start the program with -cp or -jar");
        }
        // settings that can never work end the command, as they would without --watch
        job().engine(job().gate().session()).close();
        new EditWatcher(watched::files, this::round, job().gate().session().cleanup())
                .run(() -> !console.out().checkError());
        return ExitCode.WITHIN_LIMITS.code();
    }

    private Job job() {
        return watched.current();
    }

    private void round(Set<String> changed, Cleanup own, BooleanSupplier isCurrent) throws InterruptedException {
        shown.replaceAll(
                (_, last) -> hasRun(last.cost, changed) ? new Shown(last.cost, last.total, last.lines, true) : last);
        if (started) {
            console.out().println();
            console.out().println("Changed: " + names(changed));
        }
        previewed.clear();
        console.progress().runs().restart();
        try {
            if (started && watched.readAgain(changed, console)) {
                shown.clear();
                previews = new Previews(job().request().owners());
            }
            started = true;
            Session session = new Session(job().gate().session().settings(), console, own);
            Engine engine = job().engine(session);
            answerQuickly(engine, isCurrent);
            check(session, engine, isCurrent);
            preparePreviews(engine, isCurrent);
        } catch (LaunchException e) {
            if (isCurrent.getAsBoolean()) {
                console.note(e.getMessage());
                Console.quote(console.err(), e.lastLines());
            }
        } catch (ConfigurationException | UsageException | IOException e) {
            if (isCurrent.getAsBoolean()) {
                console.note(watched.withoutSecrets(e.getMessage(), console.directory()));
            }
        }
        if (isCurrent.getAsBoolean()) {
            console.say("Waiting for new class files. Press Ctrl-C to stop.");
        }
    }

    private static boolean hasRun(Cost cost, Set<String> changed) {
        return changed.stream().anyMatch(name -> name.startsWith(ClassSnapshot.ANY_CLASS))
                || cost.methods().keySet().stream()
                        .anyMatch(method -> changed.contains(method.className().split("\\$", 2)[0]));
    }

    private static String names(Set<String> classes) {
        List<String> names = classes.stream()
                .map(name -> name.startsWith(ClassSnapshot.ANY_CLASS)
                        ? name.substring(ClassSnapshot.ANY_CLASS.length())
                        : name.substring(name.lastIndexOf('.') + 1))
                .toList();
        return names.isEmpty()
                ? "nothing in the end"
                : PlainText.printable(PlainText.abridged(names, ", ", MAX_NAMED, "file"));
    }

    /** A program that fails here fails again in the check, which explains it. */
    private void answerQuickly(Engine engine, BooleanSupplier isCurrent) throws InterruptedException {
        for (ScenarioPlan plan : quickPlans()) {
            Shown last = shown.get(plan.name());
            if (!last.outdated) {
                continue;
            }
            Optional<Section> preview = previews.afterEdit(engine, plan, last.cost);
            if (!isCurrent.getAsBoolean()) {
                previews.forget();
                return;
            }
            if (preview.isPresent()) {
                previewed.add(plan.name());
                print(preview.get());
                continue;
            }
            LineCosts lines = engine.linesAfterEdit(
                    plan.atLargestSize(), last.cost, 1, job().request().owners());
            if (lines.problem().isEmpty() && isCurrent.getAsBoolean()) {
                show(new Shown(last.cost, standard(lines.steady().total()), lines, false));
            }
        }
    }

    private void preparePreviews(Engine engine, BooleanSupplier isCurrent) throws InterruptedException {
        for (ScenarioPlan plan : quickPlans()) {
            Shown last = shown.get(plan.name());
            if (!last.outdated) {
                previews.prepare(engine, plan, last.cost);
            }
            if (!isCurrent.getAsBoolean()) {
                previews.forget();
                return;
            }
        }
    }

    /** The scenarios for which one JVM can be trusted. */
    private List<ScenarioPlan> quickPlans() {
        return job().plans().stream()
                .filter(plan -> !plan.isService() && shown.containsKey(plan.name()))
                .filter(plan -> shown.get(plan.name()).cost.repeatable())
                .toList();
    }

    private void check(Session session, Engine engine, BooleanSupplier isCurrent)
            throws LaunchException, InterruptedException {
        Report counted =
                job().gate().withUnmatchedLimits(session.report(engine, request(), job().messages(), () -> {}));
        List<ScenarioResult> results = new ArrayList<>();
        for (ScenarioResult result : counted.results()) {
            results.add(result instanceof Judged judged ? withLines(judged, session, engine, isCurrent) : result);
        }
        if (!counted.judged().isEmpty()) {
            job().messages().fix();
        }
        Report report = new StaleClasses(session).marked(new Report(results, false), job().plans());
        if (isCurrent.getAsBoolean()) {
            print(job().gate().writer().checked(report));
        }
    }

    /** The lines of a service come only with its measurement. Those of a program may be known already. */
    private Request request() {
        Request usual = job().request();
        LineRun lines =
                job().plans().stream().anyMatch(ScenarioPlan::isService) ? LineRun.ALWAYS : LineRun.AFTER_FAILURE;
        return new Request(
                usual.scenarios(),
                usual.series().withLines(lines),
                usual.parallelism(),
                usual.owners(),
                usual.judge(),
                false);
    }

    /** Also shows any change that the quick answers have missed, such as work outside the message loop. */
    private Judged withLines(Judged judged, Session session, Engine engine, BooleanSupplier isCurrent)
            throws InterruptedException {
        Cost cost = judged.cost();
        Counts total = standard(cost.figures().steady());
        Shown last = shown.get(judged.scenario());
        boolean known = last != null && !last.outdated && (last.total.equals(total) || isNoise(last.cost, cost));
        LineCosts lines = cost.lines();
        if (lines.equals(LineCosts.NONE) && cost.serviceRow().isEmpty()) {
            lines = known ? last.lines : measureLines(cost, session, engine);
        }
        if (isCurrent.getAsBoolean()) {
            Shown now = new Shown(cost, total, lines, false);
            if (known) {
                shown.put(judged.scenario(), now);
            } else {
                show(now);
            }
        }
        return judged.withLines(lines);
    }

    private static boolean isNoise(Cost before, Cost now) {
        return !now.repeatable()
                && MetricId.standard().stream()
                        .allMatch(metric -> Recorded.of(before).movedTo(Recorded.of(now), Measure.steady(metric)) == 0);
    }

    private LineCosts measureLines(Cost cost, Session session, Engine engine) throws InterruptedException {
        ScenarioPlan plan = job().plans().stream()
                .filter(each -> each.name().equals(cost.scenario().name()))
                .findFirst()
                .orElseThrow();
        try (ConsoleProgress progress = session.progress()) {
            return engine.ownLines(plan.atLargestSize(), cost, job().request().owners(), progress);
        }
    }

    /** A benchmark may have chosen another number of operations, whose totals cannot be compared. */
    private void show(Shown now) {
        String name = now.cost.scenario().name();
        long messages = now.cost.figures().messages();
        Optional<Shown> last = Optional.ofNullable(shown.put(name, now))
                .filter(before -> before.cost.figures().messages() == messages);
        if (last.isPresent()) {
            Shown before = last.get();
            boolean hasLines = !previewed.contains(name)
                    && !before.lines.lines().isEmpty()
                    && !now.lines.lines().isEmpty();
            List<LineCost> lines =
                    hasLines ? LineChanges.between(before.lines.recorded(), now.lines.lines()) : List.of();
            print(GainSections.sinceLastRun(name, before.total, now.total, lines, messages));
        }
    }

    private void print(Section change) {
        console.out().print(TerminalReport.section(change, console.coloured(console.out())));
        console.out().flush();
    }

    /** The first report and every failure are whole. Any other leaves the change on the screen. */
    private void print(Result result) {
        ResultWriter writer = job().gate().writer().writer();
        if (reported) {
            console.out().println();
        }
        if (reported && result.exitCode() == 0 && !writer.isVerbose()) {
            console.progress().endAll();
            console.out().print(TerminalReport.brief(result, writer.rankedBy(), console.coloured(console.out())));
        } else {
            writer.showingLines(result.exitCode() == 0).print(result, false);
            console.summary().print(result.exitCode());
        }
        reported = true;
    }

    private static Counts standard(Counts counts) {
        return counts.retaining(List.of());
    }
}
