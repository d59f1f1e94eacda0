package dev.postage.report.result;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.files.libraries.Library;
import dev.postage.report.files.libraries.Version;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Libraries;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.LibrarySuspects;
import dev.postage.report.verdict.Verdict;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the jars that differ between two class paths. */
public record JarChanges(List<Jar> before, List<Jar> after) {
    /** The changes since the baseline that may have caused a breach, the likeliest first. */
    static List<JarChange> suspectsOfBreach(Judged judged) {
        Optional<Recorded> baseline = judged.comparable()
                .filter(recorded -> Libraries.versions(recorded.fingerprint()).isPresent());
        if (baseline.isEmpty() || !(judged.verdict() instanceof Verdict.Breach)) {
            return List.of();
        }
        JarChanges changes = new JarChanges(
                jars(baseline.get().fingerprint()), jars(judged.cost().runs().fingerprint()));
        LibrarySuspects suspects = new LibrarySuspects(judged, baseline.get());
        return changes.list(_ -> true).stream()
                .filter(change ->
                        suspects.contains(change.artifact(), change.after().isEmpty()))
                .sorted(Comparator.comparing(JarChange::artifact, suspects.order()))
                .toList();
    }

    /** The libraries that a fingerprint lists. A fingerprint has neither groups nor files. */
    private static List<Jar> jars(Fingerprint fingerprint) {
        return Libraries.versions(fingerprint).orElse(List.of()).stream()
                .map(jar -> new Jar(new Library("", jar.getKey(), ""), jar.getValue(), Path.of("")))
                .toList();
    }

    /**
     * All that differ: first those that were asked for, then by name.
     *
     * @param named whether an artifact ID was asked for
     */
    public List<JarChange> list(Predicate<String> named) {
        return libraries()
                .filter(library -> moved(library) || !versions(before, library).equals(versions(after, library)))
                .map(library -> new JarChange(
                        label(library),
                        versions(before, library),
                        versions(after, library),
                        named.test(library.artifact())))
                .distinct()
                .sorted(Comparator.comparing((JarChange change) -> !change.named())
                        .thenComparing(JarChange::artifact))
                .toList();
    }

    /** A sentence for each library that has changed its group. */
    public List<String> notes() {
        return libraries()
                .filter(this::moved)
                .map(library -> library.artifact() + " has moved from the group "
                        + groups(before, library).getFirst() + " to "
                        + groups(after, library).getFirst() + ".")
                .distinct()
                .toList();
    }

    private Stream<Library> libraries() {
        return Stream.concat(before.stream(), after.stream()).map(Jar::library).distinct();
    }

    private boolean moved(Library library) {
        List<String> was = groups(before, library);
        List<String> is = groups(after, library);
        return was.size() == 1 && is.size() == 1 && !was.equals(is) && !was.contains("") && !is.contains("");
    }

    /** The group is shown only if it is needed to tell two jars of one class path apart. */
    private String label(Library library) {
        boolean ambiguous =
                groups(before, library).size() > 1 || groups(after, library).size() > 1;
        return ambiguous ? library.toString() : library.jarName();
    }

    private static List<String> groups(List<Jar> jars, Library library) {
        return jars.stream()
                .map(Jar::library)
                .filter(other -> other.jarName().equals(library.jarName()))
                .map(Library::group)
                .distinct()
                .toList();
    }

    /** The versions of a library. Modules of one project may use several. */
    private Optional<String> versions(List<Jar> jars, Library library) {
        String label = label(library);
        return Optional.of(jars.stream()
                        .filter(jar -> label.equals(jar.library().jarName())
                                || label.equals(jar.library().toString()))
                        .map(jar -> new Version(jar.version()))
                        .distinct()
                        .sorted()
                        .map(Version::text)
                        .collect(Collectors.joining(", ")))
                .filter(versions -> !versions.isEmpty());
    }
}
