package dev.postage.report.verdict.legacy;

import static dev.postage.report.verdict.legacy.Finding.blameIf;
import static dev.postage.report.verdict.legacy.Finding.waiveIf;

import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.change.GrowthSize;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether the growth of an endpoint, listener or job counts. */
final class RequestRules {
    /** The rules in the order in which they are tried. */
    private enum Rule {
        /** Waives a row that ran edited test code. */
        EDITED,
        /** Counts growth beyond the noise of the requests if the row ran a change. */
        CONFIRMED_CHANGE,
        /** Counts growth beyond that noise if the row uses a changed declaration. */
        CHANGED_DECLARATION,
        /** Counts striking growth after an indirect change, such as one to set-up code. */
        INDIRECT_CHANGE,
        /** Counts striking growth, or large growth beyond the noise, after a resource has changed. */
        CHANGED_RESOURCE
    }

    private final Evidence evidence;
    private final RequestNoise noise;
    private final GrowthSize size;

    RequestRules(Evidence evidence, JudgedSuite suite, GrowthSize size) {
        this.evidence = evidence;
        this.noise = new RequestNoise(evidence, suite);
        this.size = size;
    }

    /** The first rule that applies decides. Without known code, only the noise can excuse growth. */
    Finding judge(OwnGrowth row) {
        Waiver doubt = noise.hasSameRequests(row) ? Waiver.UNCONFIRMED : Waiver.OTHER_REQUESTS;
        if (!evidence.changes().hasKnownCode(row)) {
            return grewClearly(row) ? Finding.CAUSE_UNKNOWN : Finding.waived(doubt);
        }
        return Stream.of(Rule.values())
                .flatMap(rule -> apply(rule, row).stream())
                .findFirst()
                .orElseGet(() -> Finding.waived(evidence.changes().excuse(row).orElse(doubt)));
    }

    private Optional<Finding> apply(Rule rule, OwnGrowth row) {
        return switch (rule) {
            case EDITED -> waiveIf(evidence.changes().isEdited(row), Waiver.OTHER_TEST);
            case CONFIRMED_CHANGE -> blameIf(true, () -> confirmedChanges(row));
            case CHANGED_DECLARATION ->
                blameIf(grewClearly(row), () -> evidence.reach().declarationsUsedBy(row));
            case INDIRECT_CHANGE -> blameIf(grewStrikingly(row), evidence.reach()::indirect);
            case CHANGED_RESOURCE ->
                blameIf(
                        grewStrikingly(row)
                                || (size == GrowthSize.LARGE && size.isRepeatableIn(row) && grewClearly(row)),
                        () -> evidence.changes().resourcesOf(row));
        };
    }

    private List<CodeChange> confirmedChanges(OwnGrowth row) {
        return evidence.changes().reaching(row).stream()
                .filter(change -> noise.confirms(row, isHeavier(change, row)))
                .toList();
    }

    /** A method's total also grows if it only gets more requests. */
    private boolean isHeavier(CodeChange change, OwnGrowth row) {
        Suspect suspect = evidence.suspect(change, List.of(row));
        return suspect.ran() && (noise.hasSameRequests(row) ? suspect.isHeavier(List.of(row)) : change.callsMore());
    }

    private boolean grewClearly(OwnGrowth row) {
        return noise.confirms(row, false);
    }

    private boolean grewStrikingly(OwnGrowth row) {
        return size.isRepeatableIn(row) && noise.confirmsIndirect(row);
    }
}
