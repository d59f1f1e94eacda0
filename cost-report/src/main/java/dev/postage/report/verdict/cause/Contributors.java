package dev.postage.report.verdict.cause;

import dev.postage.report.cost.code.CodeChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the changes that have a part in a row's growth, so that accepting one does not accept the others. Not thread-safe. */
final class Contributors {
    private final Evidence evidence;
    private final List<OwnGrowth> compared;
    private final Map<CodeChange, Boolean> direct = new HashMap<>();
    private final Map<CodeChange, Boolean> throughClass = new HashMap<>();

    Contributors(Evidence evidence, List<OwnGrowth> compared) {
        this.evidence = evidence;
        this.compared = compared;
    }

    /** A class's growth is held against its changes only if none of them shows added work of its own. */
    List<CodeChange> of(Finding finding) {
        List<String> explained = finding.rivals()
                .filter(this::addsWork)
                .map(change -> change.key().className())
                .toList();
        return finding.rivals()
                .filter(change ->
                        addsWork(change) || (!explained.contains(change.key().className()) && burdensItsClass(change)))
                .toList();
    }

    boolean addsWork(CodeChange change) {
        return direct.computeIfAbsent(
                change, any -> evidence.suspect(change, compared).contributes() && !isIdleLibrary(change));
    }

    /** A library's added work may all be in the JDK, so only the very same cost clears it. */
    private boolean isIdleLibrary(CodeChange change) {
        return change.kind() == CodeChange.Kind.LIBRARY
                && evidence.growthOfLibrary(change).equals(Optional.of(0L));
    }

    private boolean burdensItsClass(CodeChange change) {
        return throughClass.computeIfAbsent(
                change,
                any -> evidence.suspect(change, compared)
                        .contributesThroughClass(
                                evidence.growthOfClass(change.key().className(), compared)));
    }
}
