package dev.postage.report.cli.upgrade;

import dev.postage.report.document.text.PlainText;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says what a comparison of two commits' tests could not compare, or only in part.
 *
 * @param base the name of the earlier commit
 */
record ComparisonNotes(String base, SavedSuites before, CountedSuites now) {
    private static final int MAX_NAMED = 3;

    /** The most important sentence comes first. */
    List<String> sentences() {
        Set<String> modulesBefore = before.baselines().keySet();
        Set<String> modulesNow = now.suites().keySet();
        List<ReportedTest> cutShort = Stream.concat(
                        except(now.unfinished(), now.failing()), except(before.unfinished(), before.failing()))
                .toList();
        return Stream.of(
                        firstFailure(),
                        tests(
                                "Failed with the agent but passed without it, so the full cost was NOT CHECKED",
                                cutShort.stream()),
                        tests(
                                "Timed out only with the agent, and counted again with a longer timeout",
                                except(now.recounted(), cutShort)),
                        modules(
                                "Not compared, because no tests ran at " + base + " in",
                                except(modulesNow, modulesBefore)),
                        modules("No tests run any more in", except(modulesBefore, modulesNow)),
                        tests("Tests that fail at " + base + " were NOT CHECKED", before.failing().stream()))
                .flatMap(Optional::stream)
                .toList();
    }

    /** A test that fails on both sides may pass in the user's own folder. */
    private Optional<String> firstFailure() {
        return now.failing().stream()
                .filter(before.failing()::contains)
                .findFirst()
                .map(test -> test.label() + " fails on both sides: "
                        + now.outcomes().failures().get(test)
                        + ". Tests run in a copy of the project, without the files that Git ignores.");
    }

    private static <T> Stream<T> except(Collection<T> all, Collection<T> others) {
        return all.stream().filter(each -> !others.contains(each));
    }

    private static Optional<String> tests(String start, Stream<ReportedTest> tests) {
        return sentence(start + ":", "test", tests.map(ReportedTest::label));
    }

    private static Optional<String> modules(String start, Stream<String> modules) {
        return sentence(start, "module", modules.map(module -> module.isEmpty() ? "the root project" : module));
    }

    private static Optional<String> sentence(String start, String noun, Stream<String> names) {
        return Optional.of(names.distinct().sorted().toList())
                .filter(all -> !all.isEmpty())
                .map(all -> start + " " + PlainText.abridged(all, "; ", MAX_NAMED, noun) + ".");
    }
}
