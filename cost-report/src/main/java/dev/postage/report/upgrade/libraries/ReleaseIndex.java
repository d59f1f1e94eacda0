package dev.postage.report.upgrade.libraries;

import dev.postage.report.files.libraries.Jar;
import dev.postage.report.files.libraries.Library;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.upgrade.libraries.DependencyResolver.Resolution;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The releases of one library under all the names that it has had. Not thread-safe. */
final class ReleaseIndex {
    /** Maven's word for the release that a repository calls its newest. */
    private static final String NEWEST = "RELEASE";

    private final DependencyResolver resolver;
    private final Set<Library> listed = new LinkedHashSet<>();
    private final Map<String, Library> publishers = new HashMap<>();

    ReleaseIndex(DependencyResolver resolver) {
        this.resolver = resolver;
    }

    /**
     * Adds the releases published under this name and, if the newest of them is relocated, under the new name too.
     *
     * @param known a release to ask for if the repository names no newest one
     * @throws LaunchException if a repository cannot be reached
     */
    void add(Library library, Optional<String> known) throws LaunchException, InterruptedException {
        if (!listed.add(library)) {
            return;
        }
        // Maven downloads the list to resolve either; a wider range would download the POM of every release in it
        Resolution newest = resolver.poms(List.of(new Dependency(library, NEWEST)));
        if (newest.lacksFile() && known.isPresent()) {
            String range = "[" + known.get() + "," + known.get() + ".1)";
            newest = resolver.poms(List.of(new Dependency(library, range)));
        }
        if (newest.lacksFile()) {
            return;
        }
        Jar pom = newest.required("the list of releases of " + library).getFirst();
        Library current =
                pom.library().group().isEmpty() ? library : pom.library().withClassifier(library.classifier());
        read(library, current.equals(library) ? pom.file().getParent().getParent() : folder(library, pom));
        add(current, Optional.empty());
    }

    private void read(Library library, Path folder) throws LaunchException {
        try {
            ReleaseList.in(folder).versions().forEach(version -> publishers.putIfAbsent(version, library));
        } catch (IOException e) {
            throw new LaunchException("the list of releases in " + folder + " cannot be read: " + e.getMessage());
        }
    }

    /** A library's folder in the local repository that holds the POM of another. */
    private static Path folder(Library library, Jar other) {
        Path repository = other.file().getParent().getParent().getParent();
        for (int depth = other.library().group().split("\\.", -1).length; depth > 0; depth--) {
            repository = repository.getParent();
        }
        return repository.resolve(library.group().replace('.', '/')).resolve(library.artifact());
    }

    ReleaseList releases() {
        return new ReleaseList(publishers.keySet());
    }

    /** The name under which a version is listed; the one added first if there are several. */
    Optional<Library> publisher(String version) {
        return Optional.ofNullable(publishers.get(version));
    }
}
