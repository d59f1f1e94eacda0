package dev.postage.report.verdict.legacy;

import dev.postage.report.cost.code.changes.CodeChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the changes that have a part in a row's growth, so that accepting one does not accept the others. Not thread-safe. */
final class Contributors {
    private final Evidence evidence;
    private final Function<CodeChange, Suspect> suspects;
    private final Map<CodeChange, Boolean> direct = new HashMap<>();
    private final Map<CodeChange, Boolean> throughClass = new HashMap<>();

    Contributors(Evidence evidence, Function<CodeChange, Suspect> suspects) {
        this.evidence = evidence;
        this.suspects = suspects;
    }

    /** A class's growth is held against its changes only if none of them shows added work of its own. */
    List<CodeChange> of(Finding finding) {
        List<CodeChange> rivals = finding.rivals();
        Set<String> explained = rivals.stream()
                .filter(this::addsWork)
                .map(change -> change.key().className())
                .collect(Collectors.toSet());
        return rivals.stream()
                .filter(change ->
                        addsWork(change) || (!explained.contains(change.key().className()) && burdensItsClass(change)))
                .toList();
    }

    boolean addsWork(CodeChange change) {
        return direct.computeIfAbsent(change, any -> suspects.apply(change).contributes() && !isIdleLibrary(change));
    }

    /** A library's added work may all be in the JDK, so only the very same cost clears it. */
    private boolean isIdleLibrary(CodeChange change) {
        return change.kind() == CodeChange.Kind.LIBRARY
                && evidence.growthOfLibrary(change).equals(Optional.of(0L));
    }

    private boolean burdensItsClass(CodeChange change) {
        return throughClass.computeIfAbsent(
                change,
                any -> suspects.apply(change)
                        .contributesThroughClass(
                                evidence.growthOfClass(change.key().className())));
    }
}
