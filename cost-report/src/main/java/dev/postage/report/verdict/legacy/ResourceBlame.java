package dev.postage.report.verdict.legacy;

import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses between changed code and changed resources, which have no cost of their own. It never changes a verdict. */
final class ResourceBlame {
    private final Evidence evidence;
    private final Contributors contributors;

    /** The resources that are the only explanation for some row. */
    private final Set<CodeChange> implicated;

    ResourceBlame(Evidence evidence, Contributors contributors, Collection<Finding> findings) {
        this.evidence = evidence;
        this.contributors = contributors;
        this.implicated = findings.stream()
                .flatMap(finding -> finding.suspects().stream())
                .filter(change -> change.kind() == CodeChange.Kind.RESOURCE)
                .collect(Collectors.toSet());
    }

    /** Code keeps the blame, unless it shows no added work and something else points to a resource. */
    Finding reconsider(OwnGrowth row, Finding finding) {
        boolean looksHarmless = !finding.suspects().isEmpty()
                && finding.suspects().stream().noneMatch(change -> change.callsMore() || contributors.addsWork(change));
        boolean onlyLink = evidence.changes().reaching(row).isEmpty()
                && !evidence.changes().resourcesNamedBy(row).isEmpty();
        return Finding.blameIf(
                        looksHarmless,
                        () -> evidence.changes().resourcesOf(row).stream()
                                .filter(resource -> onlyLink || implicated.contains(resource))
                                .toList())
                .orElse(finding);
    }

    /** The same cause with the changed resources among its alternatives, because none can be ruled out. */
    GrowthCause mentionedIn(GrowthCause cause) {
        return new GrowthCause(
                cause.change(),
                cause.tests(),
                Stream.concat(cause.alternatives().stream(), evidence.changes().changedResources().stream())
                        .filter(change -> !change.equals(cause.change()))
                        .distinct()
                        .toList());
    }
}
