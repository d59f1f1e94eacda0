package dev.postage.report.compare;

import dev.postage.report.document.DocumentException;
import dev.postage.report.result.ChangedCode;
import dev.postage.report.result.ChangedMethodChecks;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Finding;
import dev.postage.report.result.HotMethod;
import dev.postage.report.result.Result;
import dev.postage.report.result.Shard;
import dev.postage.report.result.ShardResult;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.accept.AcceptLine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Checks that the reports of some shards make up one comparison, and joins their rows. */
public final class ShardReports {
    private static final int MAX_NAMED = 8;

    private ShardReports() {}

    /**
     * Joins the reports. The changed methods, the modules, the accepted costs and the outcome are still to be
     * settled.
     *
     * @param reports of different shards, by their numbers; at least one
     * @throws DocumentException if a shard is missing or is part of another comparison, or none has measured anything
     */
    public static Draft join(List<Result> reports) throws DocumentException {
        List<ShardResult> shards = reports.stream()
                .flatMap(report -> ShardResult.in(report).stream())
                .toList();
        for (ShardResult other : shards) {
            requireSameComparison(shards.getFirst(), other);
        }
        requireAll(shards.stream().map(ShardResult::id).toList());
        Map<String, Draft> parts = new LinkedHashMap<>();
        for (int i = 0; i < shards.size(); i++) {
            parts.put(
                    "shard " + (i + 1), Draft.of(shards.get(i).beforeAccepting().orElse(reports.get(i))));
        }
        Draft all = Draft.merging(parts);
        if (all.suites().isEmpty() && all.scenarios().isEmpty()) {
            throw new DocumentException("no shard has measured anything. If the tests need a profile, goal or task,"
                    + " give it to each shard after '--'");
        }
        List<Set<MethodKey>> listed = reports.stream()
                .filter(report -> !report.suites().isEmpty())
                .map(ShardReports::changedIn)
                .toList();
        // a shard that ran a static initialiser has compared it as startup, and does not list it
        Predicate<ChangedCode> kept = code ->
                !code.key().name().equals("<clinit>") || listed.stream().allMatch(keys -> keys.contains(code.key()));
        Differences whole = all.differences().orElse(Differences.NONE).withShard(Optional.empty());
        List<Finding> ofShards = parts.values().stream()
                .flatMap(part -> part.differences().stream())
                .flatMap(differences -> differences.findings().stream())
                .toList();
        List<Finding> traded = whole.findings().stream()
                .map(finding -> finding instanceof HotMethod hot ? hot.afterTrades(ofShards) : finding)
                .toList();
        return all.with(whole.withFindings(traded))
                .mapSuites(suite -> suite.labelled(suite.label().map(label -> label.replaceFirst(", tests$", ""))))
                .mapSuites(suite -> suite.mapChecked(checked -> checked.keeping(kept)));
    }

    private static Set<MethodKey> changedIn(Result report) {
        return new ChangedMethodChecks(report)
                .all().stream().map(ChangedCode::key).collect(Collectors.toSet());
    }

    private static void requireSameComparison(ShardResult one, ShardResult other) throws DocumentException {
        String both = one.id() + " and " + other.id();
        ShardResult.Request first = one.request();
        ShardResult.Request second = other.request();
        if (!first.commits().hasFilesOf(second.commits())) {
            throw new DocumentException(both + " compared different commits: " + range(first) + ", and " + range(second)
                    + ". Run every shard on the same commit, with the same base");
        }
        if (!List.copyOf(first.acceptLines().values())
                .equals(List.copyOf(second.acceptLines().values()))) {
            throw new DocumentException(both + " found different " + AcceptLine.KEY + " lines: in " + range(first)
                    + ", and in " + range(second) + ". Run every shard on the same commit, with the same base");
        }
        if (one.id().count() != other.id().count()
                || other.id().number() > one.id().count()
                || !first.options().equals(second.options())) {
            throw new DocumentException(both + " ran with different options."
                    + " Give every shard the same number of shards, limits and build arguments");
        }
    }

    private static String range(ShardResult.Request request) {
        ShardResult.Commits commits = request.commits();
        return (commits.base() + ".." + commits.commit()).replaceAll("(\\p{XDigit}{8})\\p{XDigit}+", "$1");
    }

    private static void requireAll(List<Shard> given) throws DocumentException {
        int count = given.getFirst().count();
        List<String> missing = IntStream.rangeClosed(1, count)
                .mapToObj(number -> new Shard(number, count))
                .filter(shard -> !given.contains(shard))
                .limit(MAX_NAMED)
                .map(Shard::toString)
                .toList();
        if (!missing.isEmpty()) {
            throw new DocumentException(String.join(", ", missing) + (missing.size() == 1 ? " is" : " are")
                    + " missing, so there is no verdict. Merge the results of all jobs."
                    + " If one has no result, look for a failed build in its log");
        }
    }
}
