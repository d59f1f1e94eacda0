package dev.postage.report.document.section.comparison;

import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.accept.Ceiling;
import dev.postage.report.verdict.accept.Excess;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The {@code --limit} options that accept all growth of an upgrade, ready to be pasted into a shell. */
final class LimitOptions {
    /** A limit for {@code *} loosens every row, so it is only offered for a single row, or if more than this many have grown. */
    private static final int MAX_NAMED = 2;

    private LimitOptions() {}

    /** Empty unless the report is that of an upgrade, and breaks a limit on growth. */
    static Content offer(Result report) {
        Map<String, List<LimitCheck>> rows = report.differences().isPresent() ? limitsOnGrowth(report) : Map.of();
        List<String> grown = rows.keySet().stream()
                .filter(row -> broken(rows.get(row)).findAny().isPresent())
                .toList();
        if (grown.isEmpty()) {
            return new Content();
        }
        List<LimitCheck> all = rows.values().stream().flatMap(List::stream).toList();
        Stream<String> options = grown.size() > MAX_NAMED || rows.size() == 1
                ? options("*", all)
                : grown.stream().flatMap(row -> options(row, rows.get(row)));
        boolean own = broken(all).anyMatch(check -> check.limit().origin() instanceof Origin.CommandLine);
        return new Content()
                .paragraph("If this growth is intended, "
                        + (own ? "replace each broken --limit with:" : "add this to the command:"))
                .add(new Block.Verbatim(continued(options.distinct().toList())));
    }

    /** Breaks the lines as a shell expects. */
    private static List<String> continued(List<String> options) {
        List<String> lines = new ArrayList<>(options.subList(0, 1));
        for (String option : options.subList(1, options.size())) {
            String last = lines.removeLast();
            boolean fits = (last + " " + option + " \\").length() <= LineBreaks.COLUMNS;
            lines.addAll(fits ? List.of(last + " " + option) : List.of(last + " \\", option));
        }
        return lines;
    }

    /** Without those of cost tests, which no option reaches. */
    private static Map<String, List<LimitCheck>> limitsOnGrowth(Result report) {
        Map<String, List<LimitCheck>> rows = new LinkedHashMap<>();
        report.measured().stream()
                .filter(measured -> !measured.comesFromTest())
                .forEach(measured -> rows.put(
                        measured.name(), new ArrayList<>(measured.judgement().limits())));
        report.suites().stream()
                .flatMap(suite -> suite.limits().stream())
                .forEach(check -> check.asLimitCheck()
                        .ifPresent(rows.computeIfAbsent(check.name(), _ -> new ArrayList<>())::add));
        rows.values()
                .forEach(checks -> checks.removeIf(check -> !check.limit().needsBaseline()
                        || (check.before().isEmpty() && check.classes().isEmpty())));
        return rows;
    }

    private static Stream<String> options(String row, List<LimitCheck> checks) {
        // a wildcard stands in for whatever a shell or a terminal might change
        String pattern = row.replaceAll("[^ -~]|'", "*");
        return broken(checks)
                .map(LimitCheck::limit)
                .distinct()
                .map(limit -> "--limit '" + pattern + ":" + limit.measure().displayName() + "<=" + bound(limit, checks)
                        + "'");
    }

    /** The option also replaces the limits of rows that pass, so it must cover their growth too. */
    private static String bound(Limit limit, List<LimitCheck> checks) {
        List<LimitCheck> replaced = checks.stream()
                .filter(check -> check.limit().measure().equals(limit.measure())
                        && check.classes().isPresent() == limit.complexity().isPresent())
                .toList();
        Ceiling ceiling = replaced.stream()
                .map(check -> Ceiling.above(new Excess("", List.of(), check)))
                .reduce(Ceiling.NONE, Ceiling::max);
        return limit.complexity().isPresent() ? ceiling.complexity().key() : ceiling.toString();
    }

    private static Stream<LimitCheck> broken(List<LimitCheck> checks) {
        return checks.stream().filter(check -> check.outcome() == LimitCheck.Outcome.BROKEN);
    }
}
