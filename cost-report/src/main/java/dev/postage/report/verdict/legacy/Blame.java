package dev.postage.report.verdict.legacy;

import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.change.ChangeReach;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Lists each failing row under the change that best explains its growth. It never changes a verdict. Each cause takes its rows
 * from the other leads, and only the leads that this affects are scored again.
 */
final class Blame {
    private final ChangeReach reach;
    private final Function<CodeChange, Suspect> evidence;
    private final Map<CodeChange, Lead> leads = new HashMap<>();
    private final Map<MethodKey, List<Lead>> byRow = new HashMap<>();
    private final NavigableSet<Lead> ranked = new TreeSet<>(Lead.LIKELIEST_FIRST);

    /** By the {@linkplain CodeChange#token token} of each method that a lead is or calls. */
    private final Map<String, Calls> calls = new HashMap<>();

    /**
     * The leads around the calls of one method.
     *
     * @param dependents those whose scores depend on the other two: the method itself, and callers that were redirected to it
     * @param callees the edited method, if it works harder; several methods may share a token
     * @param callers those that work harder
     */
    private record Calls(List<Lead> dependents, Set<Lead> callees, Set<Lead> callers) {}

    Blame(ChangeReach reach, Function<CodeChange, Suspect> evidence) {
        this.reach = reach;
        this.evidence = evidence;
    }

    /** Adds a failing row, once, with the changes that may explain it. */
    void add(OwnGrowth row, Collection<CodeChange> changes) {
        List<Lead> own = changes.stream()
                .map(change -> leads.computeIfAbsent(change, this::newLead))
                .toList();
        own.forEach(lead -> lead.add(row));
        byRow.put(row.method(), own);
    }

    private Lead newLead(CodeChange change) {
        Lead lead = new Lead(evidence.apply(change), reach, leads.size());
        calls(change.token()).dependents().add(lead);
        change.redirect().ifPresent(token -> calls(token).dependents().add(lead));
        return lead;
    }

    /** The causes of the rows that were added, starting with the one that explains most. */
    List<GrowthCause> causes() {
        List<GrowthCause> causes = new ArrayList<>();
        rank(leads.values());
        while (!ranked.isEmpty()) {
            causes.add(blame(ranked.first()));
        }
        return List.copyOf(causes);
    }

    private GrowthCause blame(Lead first) {
        List<OwnGrowth> grown = first.rows().stream()
                .sorted(Comparator.comparingDouble(row -> -row.largestGrowth()))
                .toList();
        Map<Lead, Integer> sharedRows = new HashMap<>();
        for (OwnGrowth row : grown) {
            for (Lead lead : byRow.get(row.method())) {
                lead.remove(row);
                sharedRows.merge(lead, 1, Integer::sum);
            }
        }
        List<CodeChange> alternatives = sharedRows.keySet().stream()
                .filter(other -> !other.equals(first) && sharedRows.get(other) == grown.size())
                .sorted(Lead.LIKELIEST_FIRST)
                .map(Lead::change)
                .toList();
        rank(sharedRows.keySet());
        return new GrowthCause(
                first.change(), grown.stream().map(OwnGrowth::test).toList(), alternatives);
    }

    /** Scores the leads whose rows have changed, and those that depend on them. */
    private void rank(Collection<Lead> changed) {
        Set<Lead> stale = new HashSet<>(changed);
        for (Lead lead : changed) {
            lead.weigh();
            if (lead.change().kind() == CodeChange.Kind.CHANGED) {
                update(calls(lead.change().token()), Calls::callees, lead, stale);
            }
            reach.callsOf(lead.change()).forEach(token -> update(calls(token), Calls::callers, lead, stale));
        }
        for (Lead lead : stale) {
            ranked.remove(lead);
            if (!lead.rows().isEmpty()) {
                lead.score(
                        redirectsToHeavier(lead),
                        hasOther(calls(lead.change().token()).callers(), lead));
                ranked.add(lead);
            }
        }
    }

    private static void update(Calls calls, Function<Calls, Set<Lead>> side, Lead lead, Set<Lead> stale) {
        Set<Lead> heavier = side.apply(calls);
        boolean changed = lead.worksHarder() ? heavier.add(lead) : heavier.remove(lead);
        // a score only asks whether there is one besides the lead itself
        if (changed && heavier.size() <= 2) {
            stale.addAll(calls.dependents());
        }
    }

    private boolean redirectsToHeavier(Lead lead) {
        return lead.change()
                .redirect()
                .filter(token -> hasOther(calls(token).callees(), lead))
                .isPresent();
    }

    private static boolean hasOther(Set<Lead> some, Lead lead) {
        return some.size() > (some.contains(lead) ? 1 : 0);
    }

    private Calls calls(String token) {
        return calls.computeIfAbsent(token, any -> new Calls(new ArrayList<>(), new HashSet<>(), new HashSet<>()));
    }
}
