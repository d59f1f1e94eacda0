package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that the methods which {@code inside} names are still counted. */
final class NamedMethods {
    private NamedMethods() {}

    /**
     * The named methods that the messages ran in the baseline and do not run now. Empty if as many other named methods
     * have begun to run, since the user has then listed the old and the new name.
     */
    static List<String> lost(Recorded before, Cost now) {
        Fingerprint conditions = now.runs().fingerprint();
        if (conditions.inside().isEmpty()
                || !conditions.inside().equals(before.fingerprint().inside())) {
            return List.of();
        }
        Optional<List<String>> recorded = before.fingerprint().insideRan();
        List<String> ran =
                recorded.orElseGet(() -> conditions.insideAmong(before.methods().keySet()));
        List<String> lost = new ArrayList<>(ran);
        lost.removeAll(conditions.insideAmong(now.methods().keySet()));

        // without that record, a baseline only shows which of the program's own methods did not run
        Set<MethodKey> known = new HashSet<>(now.methods().keySet());
        known.removeIf(method -> recorded.isEmpty() && !before.isOwn(method));
        List<String> gained = new ArrayList<>(conditions.insideAmong(known));
        gained.removeAll(ran);
        return lost.size() > gained.size() ? List.copyOf(lost) : List.of();
    }
}
