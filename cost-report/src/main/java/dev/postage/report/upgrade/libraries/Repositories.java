package dev.postage.report.upgrade.libraries;

import dev.postage.report.compare.tools.Maven;
import dev.postage.report.files.XmlFile;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.files.libraries.Library;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.upgrade.libraries.DependencyResolver.Resolution;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The releases of one library that the user's Maven finds in its repositories. A release is named as {@link
 * Dependency#release} reads it. Not thread-safe.
 */
public final class Repositories {
    private final Library library;
    private final List<Dependency> others;
    private final DependencyResolver resolver;
    private final ReleaseIndex index;

    /** Every name that the library has had: another dependency must not bring in a second copy under an old one. */
    private final Set<Library> names = new LinkedHashSet<>();

    /**
     * @param others further dependencies of the program
     * @param folder for temporary files
     */
    public Repositories(Library library, List<Dependency> others, Maven maven, Path folder, Cleanup cleanup) {
        this.library = library;
        this.others = List.copyOf(others);
        this.resolver = new DependencyResolver(maven, folder, cleanup);
        this.index = new ReleaseIndex(resolver);
        names.add(library);
    }

    /**
     * The jars of a release and of the other dependencies, with all that they need at run time; never empty.
     *
     * @throws LaunchException if there is no such release, a repository cannot be reached, or there is no Maven
     */
    public List<Jar> jars(String release) throws LaunchException, InterruptedException {
        Dependency wanted = located(release);
        names.add(wanted.library());
        List<Dependency> versioned = Stream.concat(
                        Stream.of(wanted),
                        others.stream().filter(other -> !other.version().isEmpty()))
                .toList();
        Resolution plain = resolver.jars(versioned, List.of(), names);
        if (!plain.lacksFile()) {
            return completed(wanted, versioned, List.of(), plain);
        }
        Resolution poms = resolver.poms(versioned);
        if (poms.lacks(wanted) && !release.contains(":")) {
            index.add(library, Optional.empty());
            if (!located(release).equals(wanted)) {
                return jars(release);
            }
        }
        poms.required(versioned.stream().filter(poms::lacks).findFirst().orElse(wanted));
        return withBoms(wanted, versioned, poms.files(), plain);
    }

    private Dependency located(String release) {
        return index.publisher(release)
                .map(publisher -> new Dependency(publisher, release))
                .orElseGet(() -> Dependency.release(library, release));
    }

    /** All releases exist, but a jar is missing. That is expected for releases that are packaged as a POM. */
    private List<Jar> withBoms(Dependency wanted, List<Dependency> versioned, List<Jar> poms, Resolution plain)
            throws LaunchException, InterruptedException {
        List<Dependency> boms = poms.stream()
                .filter(pom -> XmlFile.root(pom.file())
                        .flatMap(project -> XmlFile.text(project, "packaging"))
                        .equals(Optional.of("pom")))
                .map(pom -> new Dependency(pom.library(), pom.version()))
                .filter(versioned::contains)
                .toList();
        if (boms.isEmpty()) {
            throw new LaunchException(
                    wanted + " exists, but a jar is missing; check the classifier",
                    Maven.firstError(plain.result().text()));
        }
        List<Dependency> jars =
                versioned.stream().filter(each -> !boms.contains(each)).toList();
        return completed(wanted, jars, boms, resolver.jars(jars, boms, names));
    }

    /** Adds the dependencies without a version, which they get from a BOM or else from their group. */
    private List<Jar> completed(Dependency wanted, List<Dependency> jars, List<Dependency> boms, Resolution versioned)
            throws LaunchException, InterruptedException {
        List<Jar> found = versioned.required(wanted);
        List<Dependency> open =
                others.stream().filter(other -> other.version().isEmpty()).toList();
        if (open.isEmpty()) {
            return withoutPoms(wanted, found);
        }
        Optional<Resolution> managed = boms.isEmpty()
                ? Optional.empty()
                : Optional.of(resolver.jars(
                        Stream.concat(jars.stream(), open.stream()).toList(), boms, names));
        if (managed.filter(Resolution::succeeded).isPresent()) {
            return withoutPoms(wanted, managed.get().files());
        }
        List<Dependency> all = new ArrayList<>(jars);
        for (Dependency other : open) {
            boolean unmanaged = managed.isEmpty() || managed.get().lacksVersion(other);
            all.add(unmanaged ? new Dependency(other.library(), versionOfGroup(other.library(), found)) : other);
        }
        return withoutPoms(wanted, resolver.jars(all, boms, names).required(wanted + " with " + open));
    }

    private static List<Jar> withoutPoms(Dependency wanted, List<Jar> files) throws LaunchException {
        List<Jar> jars = files.stream().filter(file -> !file.isPom()).toList();
        if (jars.isEmpty()) {
            throw new LaunchException(wanted + " is a BOM and has no jar. Name each library that the program uses"
                    + " with --with, without a version: the BOM sets it");
        }
        return jars;
    }

    /** Libraries of one group are made to be used together. */
    private static String versionOfGroup(Library other, List<Jar> jars) throws LaunchException {
        List<Jar> group = jars.stream()
                .filter(jar -> jar.library().group().equals(other.group()))
                .toList();
        return Stream.concat(group.stream().filter(jar -> jar.artifact().equals(other.artifact())), group.stream())
                .map(Jar::version)
                .findFirst()
                .orElseThrow(() -> new LaunchException("--with " + other + " needs a version, because the release"
                        + " neither manages it nor depends on another library of " + other.group()));
    }

    /**
     * The releases from one to another, both included, in ascending order; empty if the repositories do not list both.
     *
     * @throws LaunchException if a repository cannot be reached
     */
    public List<String> between(String first, String last) throws LaunchException, InterruptedException {
        Dependency from = located(first);
        Dependency to = located(last);
        index.add(from.library(), Optional.of(from.version()));
        index.add(to.library(), Optional.of(to.version()));
        if (!index.releases().versions().containsAll(List.of(from.version(), to.version()))) {
            return List.of();
        }
        List<String> between = new ArrayList<>(index.releases().between(from.version(), to.version()));
        between.set(0, first);
        between.set(between.size() - 1, last);
        return List.copyOf(between);
    }

    /**
     * The newest patch of each of the last minor releases, in ascending order.
     *
     * @param most how many at most
     * @throws LaunchException if a repository cannot be reached, or lists no release
     */
    public List<String> minors(int most) throws LaunchException, InterruptedException {
        index.add(library, Optional.empty());
        ReleaseList list = index.releases();
        String newest = list.newest()
                .orElseThrow(() -> new LaunchException("your Maven repositories list no releases of " + library
                        + ": check its name, or give the versions after it, separated by commas"));
        return list.minors(newest, most);
    }
}
