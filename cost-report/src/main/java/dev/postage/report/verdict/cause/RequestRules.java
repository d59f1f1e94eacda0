package dev.postage.report.verdict.cause;

import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.Waiver;
import java.util.List;

/** Decides whether the growth of an endpoint, listener or job counts. */
final class RequestRules {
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
        if (!evidence.hasKnownCode(row)) {
            return grewClearly(row) ? Finding.CAUSE_UNKNOWN : Finding.waived(doubt);
        }
        return Rule.firstOf(rules(), row)
                .orElseGet(() -> Finding.waived(evidence.excuse(row).orElse(doubt)));
    }

    private List<Rule> rules() {
        return List.of(
                Rule.waiveIf(evidence::isEdited, Waiver.OTHER_TEST),
                Rule.blame(this::confirmedChanges),
                Rule.blameIf(this::grewClearly, evidence.reach()::declarationsUsedBy),
                Rule.blameIf(this::grewStrikingly, row -> evidence.reach().indirect()));
    }

    private List<CodeChange> confirmedChanges(OwnGrowth row) {
        return evidence.changesReaching(row).stream()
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
