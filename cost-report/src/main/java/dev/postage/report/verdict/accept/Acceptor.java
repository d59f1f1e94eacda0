package dev.postage.report.verdict.accept;

import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.Waiver;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which growth between two commits is accepted. A broken limit is waived if each of its causes is. */
public final class Acceptor {
    private final List<AcceptLine> lines;
    private final Map<String, Acceptance> byCause = new HashMap<>();

    /** Takes all growth of a comparison, and the lines of its commit messages with the newest first. */
    public Acceptor(Stream<Excess> growth, List<AcceptLine> lines) {
        this.lines = lines;
        Map<String, List<Excess>> grouped = new HashMap<>();
        growth.forEach(excess -> causes(excess)
                .forEach(cause ->
                        grouped.computeIfAbsent(cause, any -> new ArrayList<>()).add(excess)));
        grouped.forEach((cause, all) -> byCause.put(cause, decide(cause, all)));
    }

    /** The decision on each cause of this growth. */
    public List<Acceptance> acceptances(Collection<Excess> some) {
        return some.stream().flatMap(this::causes).distinct().map(byCause::get).toList();
    }

    /** The waived check; empty unless every cause of the excess is accepted. */
    public Optional<LimitCheck> waived(Excess excess) {
        return Optional.of(acceptances(List.of(excess)))
                .filter(causes -> causes.stream().allMatch(Acceptance::accepted))
                .flatMap(causes -> causes.get(0).given())
                .map(given -> Waiver.ACCEPTED.applyTo(excess.check(), given.commit()));
    }

    /** Whether a contributor takes the blame from a cause. If only the cause has a line, the contributor came later. */
    public boolean supersedes(String contributor, String cause) {
        return linesFor(cause).findAny().isPresent()
                && byCause.containsKey(contributor)
                && byCause.get(contributor).given().isEmpty();
    }

    /** The lines that name no cause of a broken limit on growth. */
    public Stream<AcceptLine> unused() {
        return lines.stream().filter(line -> byCause.keySet().stream().noneMatch(line::names));
    }

    private Acceptance decide(String cause, List<Excess> all) {
        List<LimitCheck> checks = all.stream().map(Excess::check).toList();
        Optional<AcceptLine> covering = linesFor(cause)
                .filter(line -> checks.stream().allMatch(line.ceiling()::covers))
                .findFirst();
        Excess worst = Collections.max(
                all,
                Comparator.comparing(each ->
                        Severity.factor(each.check().actual(), each.check().before())));
        return new Acceptance(
                cause,
                covering.isPresent(),
                checks.stream()
                        .map(Ceiling::above)
                        .reduce(Ceiling.NONE, Ceiling::max)
                        .toString(),
                covering.or(linesFor(cause)::findFirst)
                        .map(line -> new Acceptance.Given(
                                line.commit(), line.ceiling().toString())),
                worst.row(),
                worst.metric(),
                worst.check().before().orElseThrow(),
                worst.check().actual());
    }

    /** A line that names the row itself applies whatever the cause, unless the row is itself a changed method. */
    private Stream<String> causes(Excess excess) {
        boolean byRow = excess.causes().isEmpty()
                || linesFor(excess.row())
                        .anyMatch(line -> excess.causes().stream().noneMatch(line::names));
        return byRow ? Stream.of(excess.row()) : excess.causes().stream();
    }

    private Stream<AcceptLine> linesFor(String name) {
        return lines.stream().filter(line -> line.names(name));
    }
}
