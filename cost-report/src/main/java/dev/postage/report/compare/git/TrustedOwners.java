package dev.postage.report.compare.git;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The users whose Git settings may run commands: the current user, and the owners of a folder and of its build. */
record TrustedOwners(Path folder) {

    /**
     * Whether trusted users own a working tree, its {@code .git}, its Git directory, and the common one of a linked
     * worktree.
     */
    boolean own(Path top) {
        Set<UserPrincipal> trusted = Stream.concat(
                        Stream.concat(Stream.of(""), ProjectCopy.BUILD_FILES.stream())
                                .flatMap(name -> owner(folder.resolve(name))),
                        currentUser())
                .collect(Collectors.toSet());
        try {
            Path entry = top.resolve(".git");
            Path directory = namedIn(entry, entry);
            return Stream.of(top, entry, directory, namedIn(directory.resolve("commondir"), directory))
                    .flatMap(part -> Stream.concat(owner(part), owner(part, LinkOption.NOFOLLOW_LINKS)))
                    .allMatch(trusted::contains);
        } catch (IOException | InvalidPathException _) {
            return false;
        }
    }

    /** The folder that one of Git's files points to, if that file exists. */
    private static Path namedIn(Path file, Path otherwise) throws IOException {
        return Files.isRegularFile(file)
                ? file.resolveSibling(Files.readString(file).replaceAll("^gitdir: |[\\r\\n]+$", ""))
                : otherwise;
    }

    private static Stream<UserPrincipal> owner(Path path, LinkOption... options) {
        try {
            return Stream.of(Files.getOwner(path, options));
        } catch (IOException _) {
            return Stream.empty();
        }
    }

    private Stream<UserPrincipal> currentUser() {
        try {
            return Stream.of(folder.getFileSystem()
                    .getUserPrincipalLookupService()
                    .lookupPrincipalByName(System.getProperty("user.name")));
        } catch (IOException _) {
            return Stream.empty();
        }
    }
}
