package dev.postage.report.verdict.accept;

import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.Waiver;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which growth between two commits is accepted. A broken limit is waived if each of its causes is. */
public final class Acceptor {
    private final List<AcceptLine> lines;
    private final Map<String, Acceptance> byCause = new HashMap<>();

    private final UnaryOperator<String> upgrade;

    /** The name that stands for each upgrade: that of the first jar to get the blame. */
    private final Map<String, String> leaders = new HashMap<>();

    private final Map<String, List<AcceptLine>> linesByName = new HashMap<>();

    /** The positions of the lines, by the plain form of each name in them, and by its upgrade. */
    private final Map<String, List<Integer>> bySpelling = new HashMap<>();

    private final Map<String, List<Integer>> byUpgrade = new HashMap<>();

    /**
     * Takes all growth of a comparison, and the lines of its commit messages with the newest first.
     *
     * @param upgrade gives all jars of one upgrade the same name, and leaves other names as they are
     */
    public Acceptor(Stream<Excess> growth, List<AcceptLine> lines, UnaryOperator<String> upgrade) {
        this.lines = lines;
        this.upgrade = upgrade;
        for (int position = 0; position < lines.size(); position++) {
            for (String name : lines.get(position).causes()) {
                bySpelling
                        .computeIfAbsent(AcceptLine.plain(name), _ -> new ArrayList<>())
                        .add(position);
                byUpgrade
                        .computeIfAbsent(upgrade.apply(name), _ -> new ArrayList<>())
                        .add(position);
            }
        }
        Map<String, List<Excess>> grouped = new LinkedHashMap<>();
        growth.forEach(excess -> causes(excess)
                .forEach(cause ->
                        grouped.computeIfAbsent(cause, _ -> new ArrayList<>()).add(excess)));
        // a cause that comes after others were accepted gets a line of its own
        grouped.keySet().stream()
                .collect(Collectors.groupingBy(cause -> covering(cause, grouped.get(cause))))
                .forEach((line, causes) ->
                        RelatedCauses.groups(causes, grouped).forEach(group -> decide(group, line, grouped)));
    }

    /** The decision on each cause of this growth. */
    public List<Acceptance> acceptances(Collection<Excess> some) {
        return some.stream().flatMap(this::causes).distinct().map(byCause::get).toList();
    }

    /** The waived check; empty unless every cause of the excess is accepted. */
    public Optional<LimitCheck> waived(Excess excess) {
        List<Acceptance> causes = acceptances(List.of(excess));
        if (!causes.stream().allMatch(Acceptance::accepted)) {
            return Optional.empty();
        }
        return causes.getFirst().given().map(given -> Waiver.ACCEPTED.applyTo(excess.check(), given.commit()));
    }

    /** Whether a contributor takes the blame from a cause. If only the cause has a line, the contributor came later. */
    public boolean supersedes(String contributor, String cause) {
        return linesFor(cause).findAny().isPresent()
                && byCause.containsKey(contributor)
                && byCause.get(contributor).given().isEmpty();
    }

    /** The lines that name no cause of a broken limit on growth. */
    public Stream<AcceptLine> unused() {
        Set<AcceptLine> used = byCause.keySet().stream().flatMap(this::linesFor).collect(Collectors.toSet());
        return lines.stream().filter(line -> !used.contains(line));
    }

    /** The line that accepts a cause. The jars of an upgrade may each have one, for their part of its growth. */
    private Optional<AcceptLine> covering(String cause, List<Excess> all) {
        Predicate<AcceptLine> coversAll = line -> all.stream().allMatch(line.ceiling()::covers);
        Ceiling joint = linesFor(cause).map(AcceptLine::ceiling).reduce(Ceiling.NONE, Ceiling::max);
        return Stream.concat(
                        linesFor(cause),
                        linesFor(cause)
                                .filter(line -> !line.names(cause))
                                .map(line -> new AcceptLine(line.commit(), cause, joint)))
                .filter(coversAll)
                .findFirst();
    }

    private void decide(List<String> group, Optional<AcceptLine> covering, Map<String, List<Excess>> growth) {
        List<Excess> all =
                group.stream().flatMap(cause -> growth.get(cause).stream()).toList();
        List<LimitCheck> checks = all.stream().map(Excess::check).toList();
        Ceiling suggested = all.stream().map(Ceiling::above).reduce(Ceiling.NONE, Ceiling::max);
        for (String cause : group) {
            Excess worst = Collections.max(
                    growth.get(cause),
                    Comparator.comparing(each ->
                            Severity.factor(each.check().actual(), each.check().before())));
            Optional<Acceptance.Given> given = covering.or(linesFor(cause)::findFirst)
                    .map(line ->
                            new Acceptance.Given(line.commit(), line.ceiling().withoutArticle(checks)));
            Acceptance.Growth largest = new Acceptance.Growth(
                    worst.row(),
                    worst.metric(),
                    worst.check().before().orElseThrow(),
                    worst.check().actual());
            byCause.put(
                    cause,
                    new Acceptance(
                            cause,
                            covering.isPresent(),
                            suggested.written(checks),
                            given,
                            largest,
                            Optional.of(group.getFirst()).filter(first -> !first.equals(cause))));
        }
    }

    /** A line that names the row itself applies whatever the cause, unless the row is itself a changed method. */
    private Stream<String> causes(Excess excess) {
        boolean byRow = excess.causes().isEmpty()
                || linesFor(excess.row())
                        .anyMatch(line -> excess.causes().stream().noneMatch(line::names));
        return byRow
                ? Stream.of(excess.row())
                : excess.causes().stream().map(cause -> leaders.computeIfAbsent(upgrade.apply(cause), _ -> cause));
    }

    private Stream<AcceptLine> linesFor(String name) {
        return linesByName.computeIfAbsent(name, this::findLines).stream();
    }

    private List<AcceptLine> findLines(String name) {
        return Stream.concat(
                        AcceptLine.spellings(name).stream().map(bySpelling::get),
                        Stream.of(upgrade.apply(name)).map(byUpgrade::get))
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .map(lines::get)
                .toList();
    }
}
