package dev.postage.report.compare;

import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.compare.methods.ShardMethods;
import dev.postage.report.compare.sides.TestFindings;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.compare.suites.ReportedTest;
import dev.postage.report.compare.suites.SavedSuites;
import dev.postage.report.document.DocumentException;
import dev.postage.report.files.Sha256;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.result.AcceptedCosts;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Draft;
import dev.postage.report.result.MeasuredPlaces;
import dev.postage.report.result.Note;
import dev.postage.report.result.Result;
import dev.postage.report.result.Shard;
import dev.postage.report.result.ShardResult;
import dev.postage.report.result.TestSuite;
import dev.postage.report.runs.Redaction;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.overall.ShardPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Divides the verdict of a comparison. A shard judges its own rows, and leaves to the merge whatever depends on all of
 * them: the changed methods, the lines that would accept their costs, and whether enough was checked.
 *
 * <p>Endpoints, hot methods on background threads and the total of those threads are judged in each shard. A shard
 * overwrites its JSON file as soon as it starts, so that one which is killed counts as missing, even if an earlier
 * attempt has passed.
 */
public final class Shards {
    /** The build arguments that are known to choose tests, and hold no secret. */
    private static final Pattern SELECTION = Pattern.compile(
            "(-P|-D)?[^-=/\\\\][^=\\\\]*" + "|(?i:-D[\\w.]*(test|groups|skip\\w*|cludes|tags)|--tests|--projects)=.*"
                    // only a relative path is the same in every job
                    + "|-D[\\w.]*(cludesFile|suiteXmlFiles)=[^/\\\\][^:]*");

    /** A setting with an absolute path or a URL, which each job may have of its own. */
    private static final Pattern LOCATION = Pattern.compile("=(\\p{Alpha}:)?[/\\\\]|://");

    /** Any setting can hold a secret, so their checksum must be too short to confirm a guess. In hexadecimal digits. */
    private static final int CHECKSUM_LENGTH = 2;

    private Shards() {}

    static ShardResult.Request request(WorkingCopy repository, Commit base, Commit now, CommitOptions options)
            throws LaunchException, InterruptedException {
        Map<String, String> lines = new LinkedHashMap<>(repository.messagesSince(base.hash()));
        lines.replaceAll(
                (_, message) -> message.lines().filter(AcceptLine::isIntended).collect(Collectors.joining("\n")));
        lines.values().removeIf(String::isEmpty);
        List<Object> choices = List.of(
                repository.prefix(),
                options.subject(),
                options.checks().limits(),
                options.checks().strict(),
                options.checks().requireChecked(),
                selection(options.build().arguments()));
        String head = repository.commit("HEAD");
        String changes = repository.uncommittedChanges(now.hash());
        String trees = Sha256.abbreviated(repository.tree(base.hash()) + repository.tree(head) + changes);
        return new ShardResult.Request(
                new ShardResult.Commits(base.hash(), head + changes, Optional.of(trees)),
                Sha256.abbreviated(choices
                        + String.join(" ", new TreeSet<>(options.checks().hot()))),
                options.checks().strict(),
                options.checks().requireChecked(),
                lines);
    }

    /** What the shards' build arguments must agree on. A build script can choose tests by any setting. */
    static List<String> selection(List<String> arguments) {
        List<String> settings = arguments.stream()
                .filter(SELECTION.asMatchPredicate().negate())
                .filter(Shards::isSharedSetting)
                .toList();
        Stream<String> checksum = settings.isEmpty()
                ? Stream.empty()
                : Stream.of(Sha256.abbreviated(settings.toString()).substring(0, CHECKSUM_LENGTH));
        return Stream.concat(arguments.stream().filter(SELECTION.asMatchPredicate()), checksum)
                .toList();
    }

    private static boolean isSharedSetting(String argument) {
        List<String> parts = List.of(argument.split("=", -1));
        boolean secret = parts.subList(0, parts.size() - 1).stream().anyMatch(Redaction::suggestsSecret)
                && !argument.matches("[^=]*=(true|false)");
        return parts.size() > 1 && !secret && !LOCATION.matcher(argument).find();
    }

    /**
     * What a shard lacks so far.
     *
     * @param now empty until the tests have been counted, as {@code base} is until they have been compared
     */
    public static ShardResult.Gaps gaps(
            List<String> unmatchedLimits,
            TestFindings.Modules modules,
            Optional<CountedSuites> now,
            Optional<SavedSuites> base) {
        List<String> countedAtBase =
                base.map(saved -> List.copyOf(saved.baselines().keySet())).orElse(List.of());
        List<String> failingAtBase = base.stream()
                .flatMap(saved -> saved.tests().unfinished().stream())
                .map(ReportedTest::module)
                .filter(module -> !countedAtBase.contains(module))
                .distinct()
                .toList();
        ShardResult.UncheckedModules unchecked = new ShardResult.UncheckedModules(
                modules.unchecked(),
                now.map(counted -> List.copyOf(counted.troubles().keySet())).orElse(List.of()),
                modules.uncountable());
        return new ShardResult.Gaps(
                unmatchedLimits,
                unchecked,
                now.map(CountedSuites::failingModules).orElse(List.of()),
                new ShardResult.BaseModules(countedAtBase, failingAtBase),
                modules.withSuspects());
    }

    /** What a shard leaves behind if it never gets to its report. It cannot be merged into a pass. */
    public static Result unfinished(Shard shard) {
        Failed failure = new Failed(shard.toString(), "not finished. Look for a failed build in its log");
        return Result.of(new Report(List.of(failure), false));
    }

    /** The final report of one shard. */
    public static Result settle(
            Draft found,
            Shard shard,
            ShardResult.Request request,
            List<ShardResult.Method> methods,
            ShardResult.Gaps gaps) {
        // whether a changed method fails depends on its calls in all shards
        List<ChangedMethod> undecided = found.findings(ChangedMethod.class).stream()
                .map(method -> method.decided(_ -> Optional.empty()))
                .toList();
        Draft own = found.with(found.differences().orElseThrow().withChangedMethods(undecided))
                .mapSuites(TestSuite::allowingNewTests);
        List<AcceptLine> lines = CommitMessages.of(request.acceptLines()).lines();
        Optional<Result> beforeAccepting = lines.isEmpty() ? Optional.empty() : Optional.of(own.finish());
        ShardResult forMerging = new ShardResult(shard, request, beforeAccepting, methods, gaps);
        Draft accepted = new AcceptedCosts(own, lines).accepted();
        return accepted.with(accepted.differences().orElseThrow().withShard(Optional.of(forMerging)))
                .finish();
    }

    /**
     * Merges reports as {@link Result#merged} does, after making one of those that are shards.
     *
     * @throws DocumentException as {@link ShardReports#join} does
     * @throws LimitException if a limit applies in no shard
     */
    public static Result merge(Map<String, Result> reports) throws DocumentException, LimitException {
        List<Result> shards = reports.values().stream()
                .filter(report -> ShardResult.in(report).isPresent())
                .sorted(Comparator.comparingInt(
                        report -> ShardResult.in(report).orElseThrow().id().number()))
                .toList();
        if (shards.size() == reports.size()) {
            return whole(shards);
        }
        Map<String, Result> all = new LinkedHashMap<>(reports);
        if (all.values().removeAll(shards)) {
            // no label of the user's has an equals sign
            all.put("shards=" + shards.size(), whole(shards));
        }
        return Result.merged(all);
    }

    private static Result whole(List<Result> reports) throws DocumentException, LimitException {
        ShardModules modules = new ShardModules(reports);
        Draft joined = ShardReports.join(reports).mapGaps(missing -> missing.withModules(modules.lacking()));
        List<ShardResult> shards = reports.stream()
                .flatMap(report -> ShardResult.in(report).stream())
                .toList();
        List<String> unmatched = ShardPolicy.unmatchedLimits(
                shards.stream().map(shard -> shard.gaps().unmatchedLimits()).toList());
        if (joined.failed().isEmpty() && !unmatched.isEmpty()) {
            throw new LimitException(
                    unmatched.getFirst(),
                    "matches nothing in any shard. Use a pattern for package.Class.method or an endpoint");
        }
        ShardResult.Request request = shards.getFirst().request();
        Differences all = joined.differences().orElseThrow();
        List<String> warnings =
                Stream.concat(originOfErrors(reports), modules.notes()).toList();
        List<ChangedMethod> methods = ShardMethods.merge(shards, request.strict());
        Draft draft = joined.with(all.withNotes(withOneOnTheBuild(all.notes())).withChangedMethods(methods))
                .afterWarnings(warnings);
        return CommitMessages.of(request.acceptLines())
                .applyTo(MeasuredPlaces.applyTo(draft))
                .finishCheck(request.requireChecked(), modules.gapRules());
    }

    /** Tells the user which jobs to look at, or to run again. */
    private static Stream<String> originOfErrors(List<Result> reports) {
        List<String> shards = reports.stream()
                .filter(report -> !report.failed().isEmpty())
                .map(report -> ShardResult.in(report).orElseThrow().id().toString())
                .toList();
        return shards.isEmpty() ? Stream.empty() : Stream.of("Ended with an error: " + String.join(", ", shards) + ".");
    }

    /** The shards' notes on troubleshooting are nearly the same, so all but the first go into the details. */
    private static List<Note> withOneOnTheBuild(List<Note> notes) {
        List<Note> result = new ArrayList<>();
        boolean seen = false;
        for (Note note : notes) {
            boolean onTheBuild = note.topic() == Note.Topic.BUILD_DIFFERENCES && !note.inBackground();
            result.add(onTheBuild && seen ? note.asBackground() : note);
            seen |= onTheBuild;
        }
        return result;
    }
}
