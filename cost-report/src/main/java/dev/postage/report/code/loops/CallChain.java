package dev.postage.report.code.loops;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The calls that lead to an {@link Access}.
 *
 * @param sites the outermost first; the last makes the access
 * @param unseen how many of the outer calls no test has made on this way
 * @param statements the SQL that tests have run on it
 */
record CallChain(List<Site> sites, Access access, int unseen, SortedSet<String> statements) {
    Site head() {
        return sites.getFirst();
    }

    Site last() {
        return sites.getLast();
    }

    /** The subject of its access, or else the method that makes it. */
    String subject() {
        return access.subject().isEmpty() ? last().method().family().replaceFirst(".*/", "") : access.subject();
    }

    /**
     * The chain from a caller of its first method.
     *
     * @param refined its access, with what the caller passes
     */
    CallChain from(Site caller, Access refined, boolean seen) {
        // the statement of a helper that runs any query belongs to the caller that was seen
        boolean same = seen || refined.subject().equals(access.subject());
        return new CallChain(
                Stream.concat(Stream.of(caller), sites.stream()).toList(),
                refined,
                seen ? unseen : unseen + 1,
                same ? new TreeSet<>(statements) : new TreeSet<>());
    }
}
