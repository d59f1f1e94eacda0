package dev.postage.report.verdict.cause;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ranks the changes that may be to blame for growth outside the changed code.
 *
 * <p>First come the libraries and the methods with a new call that the row ran, then the resources that its classes
 * name, and then the initialisers, set-up methods and declarations of the classes that it uses. Any other method that
 * it ran, and any other resource, follow. The writers of static fields that it reads come last.
 */
public record Suspects(SuiteChanges changes) {
    /**
     * The changes that can have made unchanged code more expensive in a row, the likeliest first.
     *
     * @param remote whether to include those that act through static fields, and, if there is no other suspect,
     *     those that have no visible link to the row
     */
    public List<CodeChange> of(OwnGrowth row, boolean remote) {
        List<CodeChange> ran = changes.ranBy(row);
        List<CodeChange> linked = Stream.of(
                        ran.stream().filter(change -> change.kind() == CodeChange.Kind.LIBRARY),
                        ran.stream().filter(CodeChange::callsMore).sorted(Comparator.comparing(CodeChange::kind)),
                        changes.resourcesNamedBy(row).stream(),
                        changes.reaching(row).stream().filter(change -> !ran.contains(change)),
                        ran.stream(),
                        changes.reach().declarationsUsedBy(row).stream(),
                        changes.changedResources().stream(),
                        remote ? changes.reach().stateReadBy(row).stream() : Stream.<CodeChange>empty())
                .flatMap(some -> some)
                .filter(change -> !change.ofTests())
                .distinct()
                .toList();
        return remote && linked.isEmpty() ? unlinked() : linked;
    }

    /** The changes that the suite ran, and that can act on a row without any visible link. */
    public List<CodeChange> unlinked() {
        return Stream.concat(
                        changes.reach().indirect().stream().filter(change -> change.kind() != CodeChange.Kind.REMOVED),
                        changes.code().stream().filter(change -> change.kind() == CodeChange.Kind.LIBRARY))
                .distinct()
                .toList();
    }

    /**
     * The likeliest of its linked suspects whose whole effect cannot be measured, such as an initialiser or a library.
     */
    Optional<CodeChange> unmeasuredIn(OwnGrowth row) {
        List<CodeChange> ran = changes.ranBy(row);
        return of(row, false).stream()
                .filter(change -> change.kind() == CodeChange.Kind.LIBRARY || !ran.contains(change))
                .findFirst();
    }
}
