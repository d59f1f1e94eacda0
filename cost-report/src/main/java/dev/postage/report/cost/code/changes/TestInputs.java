package dev.postage.report.cost.code.changes;

import dev.postage.report.cost.code.classes.MethodCode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data of one test.
 *
 * @param providers the methods that make its arguments
 * @param digests also those of earlier releases, which knew only the default folders, or no feature files
 */
public record TestInputs(String digest, List<MethodCode> providers, Set<String> digests) {
    /** Also matches a baseline that saw only this part of the data. */
    public TestInputs withLegacy(TestInputs part) {
        return new TestInputs(
                digest,
                providers,
                Stream.concat(digests.stream(), part.digests.stream()).collect(Collectors.toSet()));
    }

    /** Whether a baseline with this digest and this code had other data. */
    public boolean differFrom(String savedDigest, SavedCode saved) {
        return !digests.contains(savedDigest) || providers.stream().anyMatch(saved::hasOtherVersionOf);
    }
}
