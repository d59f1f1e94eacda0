package dev.postage.report.compare;

import dev.postage.report.compare.builds.Adjustments;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.compare.methods.ShardMethods;
import dev.postage.report.document.AcceptedReport;
import dev.postage.report.document.Account;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.MeasuredPlaces;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.Shard;
import dev.postage.report.document.ShardReports;
import dev.postage.report.document.ShardResult;
import dev.postage.report.document.Upgrade;
import dev.postage.report.files.Sha256;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.accept.AcceptLine;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Divides the verdict of a comparison. A shard judges its own rows, and leaves to the merge whatever depends on all of
 * them: the changed methods, the lines that would accept their costs, and whether enough was checked.
 */
public final class Shards {
    /** The build arguments that may choose tests. The others may be secret, or differ from job to job. */
    private static final Pattern SELECTION = Pattern.compile(
            "(-P|-D)?[^-=/\\\\][^=\\\\]*" + "|(?i:-D[\\w.]*(test|groups|skip\\w*|cludes|tags)|--tests|--projects)=.*"
                    // only a relative path is the same in every job
                    + "|-D[\\w.]*(cludesFile|suiteXmlFiles)=[^/\\\\][^:]*");

    private Shards() {}

    static ShardResult.Request request(WorkingCopy repository, Commit base, Commit now, CommitOptions options)
            throws LaunchException, InterruptedException {
        Map<String, String> lines = new LinkedHashMap<>(repository.messagesSince(base.hash()));
        lines.replaceAll((commit, message) ->
                message.lines().filter(AcceptLine::isIntended).collect(Collectors.joining("\n")));
        lines.values().removeIf(String::isEmpty);
        List<Object> choices = List.of(
                repository.prefix(),
                options.subject(),
                options.limits(),
                options.strict(),
                options.requireChecked(),
                options.buildArguments().stream().filter(Shards::choosesTests).toList());
        return new ShardResult.Request(
                base.hash(),
                repository.identity(now.hash()),
                Sha256.abbreviated(choices.toString()),
                options.strict(),
                options.requireChecked(),
                lines);
    }

    static boolean choosesTests(String buildArgument) {
        return SELECTION.matcher(buildArgument).matches();
    }

    /** The final report of one shard. */
    public static ReportDocument settle(
            ReportDocument found,
            Shard shard,
            ShardResult.Request request,
            List<ShardResult.Method> methods,
            ShardResult.Gaps gaps) {
        ReportDocument report = ShardReports.allowingNewTests(found);
        List<AcceptLine> lines = CommitMessages.of(request.acceptLines()).lines();
        return new ShardResult(shard, request, lines.isEmpty() ? Optional.empty() : Optional.of(report), methods, gaps)
                .addTo(new AcceptedReport(report, lines).accepted());
    }

    /**
     * Merges reports as {@link ReportDocument#merged} does, after making one of those that are shards.
     *
     * @throws DocumentException as {@link ShardReports#join} does
     * @throws LimitException if a limit applies in no shard
     */
    public static ReportDocument merge(Map<String, ReportDocument> reports) throws DocumentException, LimitException {
        List<ReportDocument> shards = reports.values().stream()
                .filter(report -> ShardResult.in(report).isPresent())
                .sorted(Comparator.comparingInt(
                        report -> ShardResult.in(report).orElseThrow().id().number()))
                .toList();
        if (shards.size() == reports.size()) {
            return whole(shards);
        }
        Map<String, ReportDocument> all = new LinkedHashMap<>(reports);
        if (all.values().removeAll(shards)) {
            // no label of the user's has an equals sign
            all.put("shards=" + shards.size(), whole(shards));
        }
        return ReportDocument.merged(all);
    }

    private static ReportDocument whole(List<ReportDocument> reports) throws DocumentException, LimitException {
        ReportDocument joined = ShardReports.join(reports);
        List<ShardResult> shards = reports.stream()
                .flatMap(report -> ShardResult.in(report).stream())
                .toList();
        for (String limit : shards.get(0).gaps().unmatchedLimits()) {
            if (joined.failed().isEmpty()
                    && shards.stream()
                            .allMatch(shard -> shard.gaps().unmatchedLimits().contains(limit))) {
                throw new LimitException(
                        limit, "matches nothing in any shard. Use a pattern for package.Class.method or an endpoint");
            }
        }
        ShardResult.Request request = shards.get(0).request();
        Upgrade all = joined.upgrade().orElse(new Upgrade(List.of(), List.of()));
        ReportDocument report = MeasuredPlaces.applyTo(joined.of(new Upgrade(
                all.jars(),
                Stream.concat(originOfErrors(reports), all.notes().stream()).toList(),
                ShardMethods.merge(shards, request.strict()),
                all.benchmarksOverBudget(),
                background(all))));
        return new Account(CommitMessages.of(request.acceptLines()).applyTo(report)).settled(request.requireChecked());
    }

    /** Tells the user which jobs to look at, or to run again. */
    private static Stream<String> originOfErrors(List<ReportDocument> reports) {
        List<String> shards = reports.stream()
                .filter(report -> !report.failed().isEmpty())
                .map(report -> ShardResult.in(report).orElseThrow().id().toString())
                .toList();
        return shards.isEmpty() ? Stream.empty() : Stream.of("Ended with an error: " + String.join(", ", shards) + ".");
    }

    /** The shards' notes on troubleshooting are nearly the same, so all but the first go into the details. */
    private static List<String> background(Upgrade all) {
        Stream<String> repeated = all.notes().stream()
                .filter(note ->
                        Adjustments.areDescribedIn(note) && !all.background().contains(note))
                .skip(1);
        return Stream.concat(all.background().stream(), repeated).toList();
    }
}
