package dev.postage.report.compare.suites;

import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.result.Note;
import dev.postage.report.result.Shard;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says what a comparison of two commits' tests could not compare, or only in part.
 *
 * @param base the name of the earlier commit
 * @param countedBase empty if its counts came from the cache
 */
public record SuiteComparisonNotes(
        String base, SavedSuites before, Optional<CountedSuites> countedBase, CountedSuites now) {
    private static final int MAX_NAMED = 3;

    private static final Pattern MISSING_FILE = Pattern.compile("\\b(FileNotFound|NoSuchFile)Exception\\b");

    /** What the reader should act on, starting with the most important. */
    public List<Note> warnings(Optional<Shard> shard) {
        Set<String> modulesBefore = before.baselines().keySet();
        Set<String> modulesNow = now.suites().keySet();
        List<ReportedTest> cutShort = cutShort();
        List<Note> notes = new ArrayList<>();
        Stream.of(
                        troubles(),
                        failingOnBothSides(),
                        tests(
                                        "Failed with the agent but passed without it, so the full cost was NOT CHECKED",
                                        cutShort.stream())
                                .map(sentence -> sentence + reason(cutShort.getFirst())))
                .flatMap(Optional::stream)
                .forEach(text -> notes.add(Note.warning(text)));
        if (needsTroubleshooting()) {
            troubleshooting().ifPresent(notes::add);
        }
        Stream.of(
                        notChecked(
                                except(before.tests().failing(), now.tests().failing())
                                        .toList(),
                                " at " + base + ", but not now."),
                        modules(
                                "Not compared, because no tests ran at " + base + " in",
                                except(modulesNow, modulesBefore)
                                        .filter(module -> !before.troubles().containsKey(module) && !isNew(module))),
                        sentence(
                                "There is nothing to compare the new tests with, because " + base + " does not have",
                                "module",
                                except(modulesNow, modulesBefore)
                                        .filter(this::isNew)
                                        .map(module -> module.isEmpty() ? "this module" : module)),
                        modules(
                                "No tests run any more in"
                                        + shard.map(own -> " " + own + " of").orElse(""),
                                except(modulesBefore, modulesNow)
                                        .filter(module -> !now.troubles().containsKey(module))))
                .flatMap(Optional::stream)
                .forEach(text -> notes.add(Note.warning(text)));
        return notes;
    }

    /** What Postage did on the way to its result. */
    public List<Note> background() {
        List<Note> notes = new ArrayList<>();
        if (!needsTroubleshooting()) {
            troubleshooting().map(Note::asBackground).ifPresent(notes::add);
        }
        Stream.of(
                        tests(
                                "Timed out only with the agent, and counted again with a longer timeout",
                                except(now.tests().recounted(), cutShort())
                                        .filter(now.tests().outcomes().timedOut()::contains)),
                        tests(
                                "Counted again, because they failed at first or their counts were lost",
                                Stream.concat(Stream.of(now), countedBase.stream())
                                        .flatMap(side -> except(
                                                side.tests().recounted(),
                                                side.tests().outcomes().timedOut()))),
                        modules("Skipped the modules that the change cannot reach:", now.build().unreached().stream()))
                .flatMap(Optional::stream)
                .forEach(text -> notes.add(Note.background(text)));
        return notes;
    }

    private boolean isNew(String module) {
        return !before.classes().main().modules().containsKey(module)
                && before.troubles().isEmpty();
    }

    private List<ReportedTest> cutShort() {
        return Stream.concat(
                        except(now.tests().unfinished(), now.tests().failing()),
                        except(before.tests().unfinished(), before.tests().failing()))
                .toList();
    }

    /** Tests that fail on both sides have a note of their own. */
    private boolean needsTroubleshooting() {
        return !now.troubles().isEmpty()
                || !before.troubles().isEmpty()
                || !cutShort().isEmpty()
                || !before.tests().failing().containsAll(now.tests().failing());
    }

    public static Optional<String> outsideTheBuild(List<String> folders) {
        return sentence(
                "Changed, but outside this build, so their own tests were NOT CHECKED:", "folder", folders.stream());
    }

    /** One failure often takes other modules with it, so only the first is explained. */
    private Optional<String> troubles() {
        Map<String, String> all = new LinkedHashMap<>();
        now.troubles().forEach((module, trouble) -> all.put(module, trouble.describe(module, "the working tree")));
        before.troubles()
                .forEach((module, trouble) -> all.putIfAbsent(
                        module,
                        trouble.describe(module, base) + ". To check it, compare with a commit at which it works"));
        now.newlyBroken(before).forEach(all::remove);
        return all.values().stream()
                .findFirst()
                .map(first -> "NOT CHECKED: " + first + "."
                        + modules(" Also not checked:", all.keySet().stream().skip(1))
                                .orElse(""));
    }

    /** A test that fails on both sides may pass in the user's own folder. */
    private Optional<String> failingOnBothSides() {
        List<ReportedTest> failing = now.tests().failing().stream()
                .filter(before.tests().failing()::contains)
                .toList();
        if (failing.isEmpty()) {
            return Optional.empty();
        }
        ReportedTest first = failing.getFirst();
        String hint = MISSING_FILE.matcher(failures().get(first).firstLine()).find()
                ? ". If Git ignores that file, add --include."
                : "";
        return notChecked(failing, " on both sides: " + failures().get(first).description() + hint);
    }

    private static Optional<String> notChecked(List<ReportedTest> failing, String where) {
        return failing.stream()
                .findFirst()
                .map(test -> "NOT CHECKED: " + ShortNames.withoutPackage(test.label())
                        + (failing.size() == 1
                                ? " fails"
                                : " and " + PlainText.counted(failing.size() - 1, "more test") + " fail")
                        + where);
    }

    private String reason(ReportedTest test) {
        return failures().containsKey(test)
                ? " " + test.label() + " failed with " + failures().get(test).description() + "."
                : "";
    }

    private Map<ReportedTest, BuildResult.Outcome> failures() {
        return now.tests().outcomes().failures();
    }

    private Optional<Note> troubleshooting() {
        return Stream.concat(Stream.of(now), countedBase.stream())
                .filter(side ->
                        !side.troubles().isEmpty() || !side.tests().unfinished().isEmpty())
                .findFirst()
                .map(side -> new Note(Note.Topic.BUILD_DIFFERENCES, side.build().troubleshooting(), false));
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
