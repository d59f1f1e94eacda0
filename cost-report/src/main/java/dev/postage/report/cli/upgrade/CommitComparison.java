package dev.postage.report.cli.upgrade;

import dev.postage.report.cli.releases.Jar;
import dev.postage.report.cli.upgrade.Checkout.Side;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.Upgrade;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Compares what a project's messages or tests cost now with what they cost at one of its commits. */
final class CommitComparison {
    private final Checkout checkout;
    private final Commit base;
    private final Commit now;
    private final SuiteCache cache;
    private final Path folder;

    /** @param folder for files of this measurement alone */
    CommitComparison(Checkout checkout, Commit base, Commit now, SuiteCache cache, Path folder) {
        this.checkout = checkout;
        this.base = base;
        this.now = now;
        this.cache = cache;
        this.folder = folder;
    }

    /**
     * Compares the scenarios and the tests with {@code @MessageCost}, or the ordinary tests if the project has neither.
     *
     * @param limits as the user wrote them, in addition to those of the scenarios
     * @param strict whether small growth fails ordinary tests too
     * @param setupHelp a command that explains how to write a first scenario
     * @throws LaunchException if one of them does not build, or if there is nothing to measure
     * @throws ConfigurationException if a {@code postage.yaml} is invalid
     * @throws LimitException if a limit is malformed, or cannot apply to the ordinary tests
     */
    ReportDocument compare(UpgradeMeter meter, List<String> limits, boolean strict, String setupHelp)
            throws LaunchException, ConfigurationException, LimitException, InterruptedException {
        ProjectScenarios scenarios = new ProjectScenarios(base.name(), meter, parsed(limits));
        ProjectTests tests = new ProjectTests(base.name(), folder.resolve("tests"));
        try {
            Side before = checkout.build(base);
            scenarios.measureBase(before.modules());
            tests.measureBase(before.build(), before.modules());
            Map<String, ReportDocument> all = new LinkedHashMap<>(scenarios.compare(checkout, base, now));
            Side side = checkout.build(now);
            all.putAll(tests.compare(side.build(), side.modules()));
            if (!all.isEmpty()) {
                return document(all, before.libraries(), side, List.of(scenarios.notes(), tests.notes()));
            }
        } catch (IOException | UncheckedIOException | DocumentException e) {
            throw unreadable(e);
        }
        if (!tests.notes().isEmpty()) {
            throw new LaunchException("nothing was measured. " + String.join(" ", tests.notes()));
        }
        return compareTests(
                limits,
                strict,
                "Git tracks no postage.yaml in this project, and it has no tests. To write a first scenario, see: "
                        + setupHelp);
    }

    /**
     * Compares the ordinary tests alone. The working tree comes first, because its run shows which JDK and libraries the
     * cached counts must match. Other parameters and exceptions are those of {@link #compare}.
     *
     * @param ifNone the reason to give if no test runs
     */
    ReportDocument compareTests(List<String> limits, boolean strict, String ifNone)
            throws LaunchException, LimitException, InterruptedException {
        try {
            Side side = checkout.build(now);
            CountedSuites suites = counter(now).count(Set.of());
            if (suites.suites().isEmpty()) {
                throw new LaunchException("there is nothing to measure: " + ifNone);
            }
            // once it is committed or merged, this is the base of the next comparison
            cache.add(now, side.libraries(), suites, SavedSuites.of(suites, folder));
            Earlier earlier = earlier(side.libraries(), suites);
            SuiteComparison comparison = new SuiteComparison(base.name(), earlier.suites(), suites, limits, strict);
            return document(
                    comparison.reports(counter(now), folder),
                    earlier.libraries(),
                    side,
                    List.of(new ComparisonNotes(base.name(), earlier.suites(), suites).sentences()));
        } catch (IOException | UncheckedIOException e) {
            throw unreadable(e);
        }
    }

    private record Earlier(SavedSuites suites, List<Jar> libraries) {}

    /** If the libraries have changed, only a build of the base can tell what its snapshots and version ranges resolve to today. */
    private Earlier earlier(List<Jar> librariesNow, CountedSuites suitesNow)
            throws LaunchException, IOException, InterruptedException {
        Optional<SavedSuites> cached = cache.find(base, librariesNow, suitesNow);
        if (cached.isPresent()) {
            return new Earlier(cached.get(), librariesNow);
        }
        List<Jar> libraries = checkout.build(base).libraries();
        cached = cache.find(base, libraries, suitesNow);
        if (cached.isPresent()) {
            return new Earlier(cached.get(), libraries);
        }
        CountedSuites counted = counter(base).count(Set.of());
        SavedSuites saved = SavedSuites.of(counted, folder);
        cache.add(base, libraries, counted, saved);
        return new Earlier(saved, libraries);
    }

    private SuiteCounter counter(Commit commit) {
        return new SuiteCounter(checkout, commit, folder);
    }

    private ReportDocument document(
            Map<String, ReportDocument> reports, List<Jar> earlierJars, Side now, List<List<String>> notes) {
        JarChanges changes = new JarChanges(earlierJars, now.libraries());
        return ReportDocument.merged(reports)
                .of(new Upgrade(
                        changes.list(artifact -> now.modules().stream()
                                .anyMatch(module -> module.declared().contains(artifact))),
                        Stream.concat(Stream.of(changes.notes(), checkout.notes()), notes.stream())
                                .flatMap(List::stream)
                                .distinct()
                                .toList()));
    }

    private static List<ScopedLimit> parsed(List<String> limits) throws LimitException {
        List<ScopedLimit> parsed = new ArrayList<>();
        for (String limit : limits) {
            parsed.add(ScopedLimit.parse(limit));
        }
        return parsed;
    }

    private static LaunchException unreadable(Exception e) {
        return new LaunchException("a file of the build cannot be read: " + e.getMessage());
    }
}
