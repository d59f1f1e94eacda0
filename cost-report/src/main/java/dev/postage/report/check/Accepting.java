package dev.postage.report.check;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.check.accept.AcceptFiles;
import dev.postage.report.console.Console;
import dev.postage.report.measure.Request;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import dev.postage.report.verdict.accept.AcceptedGrowth;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What {@code --accept} does: records the causes of broken limits on growth, and judges the costs again. */
record Accepting(Gate gate, Request request) {
    /**
     * The report as the next check will give it.
     *
     * @throws IOException if a file cannot be written
     */
    Report apply(Report report) throws IOException {
        List<ScenarioResult> results = new ArrayList<>();
        for (ScenarioResult result : report.results()) {
            results.add(result instanceof Judged judged ? accepted(judged) : result);
        }
        if (report.exitCode() == ExitCode.WITHIN_LIMITS) {
            gate.session().console().note("there is nothing to accept");
        }
        return new Report(results, report.ratchet());
    }

    private Judged accepted(Judged judged) throws IOException {
        Console console = gate.session().console();
        Optional<AcceptedGrowth> growth = AcceptedGrowth.of(judged);
        if (growth.isEmpty()) {
            if (judged.verdict() instanceof Verdict.Breach) {
                console.note("nothing of " + judged.scenario() + " was accepted. That takes a complete check, in which"
                        + " only limits on the growth per message are broken");
            }
            return judged;
        }
        BaselineFile baseline = gate.baseline().orElseThrow();
        Path file = AcceptFiles.of(gate.writer().baselines(), baseline.name()).add(judged, growth.get());
        console.err()
                .println("Accepted in " + console.directory().relativize(file.toAbsolutePath())
                        + ", which is to be committed:");
        growth.get()
                .lines(judged.cost().figures())
                .forEach(line -> console.err().println("  " + line));

        SortedMap<String, Recorded> entries = new TreeMap<>(baseline.scenarios());
        entries.computeIfPresent(
                judged.scenario(),
                (_, entry) ->
                        entry.accepting(growth.get().causes(), growth.get().messages()));
        List<Limit> own = request.scenarios().stream()
                .flatMap(planned -> planned.limitsOf(judged.cost()).stream())
                .toList();
        return new Judge(Optional.of(new BaselineFile(baseline.name(), true, entries)), gate.limits())
                .judge(judged.cost(), own);
    }
}
