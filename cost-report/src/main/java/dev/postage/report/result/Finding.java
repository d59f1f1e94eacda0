package dev.postage.report.result;

import dev.postage.report.verdict.accept.Acceptance;
import dev.postage.report.verdict.accept.Excess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a comparison of commits has found in the code, beside its rows of tests and scenarios. Accepting, merging, the
 * exit code and the formats all take the findings as one list. Jackson would write a method whose name starts with
 * {@code is} or {@code get} into the JSON, so none here does.
 *
 * <p>To add a kind, write a record and add it to {@code permits}. The compiler then asks for a
 * rank in {@code Differences}, a list in {@code StoredDifferences}, which the JSON schema needs too, and a view in
 * {@code FindingView.of}. Add a failing example to {@code FindingTest}, and pass what you find to {@code
 * Findings.addAll}.
 */
public sealed interface Finding permits HotMethod, QueryFinding, ChangedMethod {
    /** Whether it fails the comparison. */
    boolean fails();

    /** Whether the author should look at it, even if it does not fail. */
    boolean needsAttention();

    /** The growth that a commit message must accept for it to pass. */
    Stream<Excess> excess();

    /** Further growth, which the rows can show too. It is left to any row or other kind that blames its cause. */
    default Stream<Excess> excessInRows() {
        return Stream.empty();
    }

    /** A copy with the decision on each excess. One without a decision is left to the rows. */
    Finding decided(Function<Excess, Optional<Acceptance>> decision);

    /** The decisions that it has got. */
    Stream<Acceptance> acceptances();

    /** A value that is equal for the same finding in two shards. */
    Object identity();

    /** Adds what another shard has found under the same {@link #identity}. */
    default Finding plus(Finding other) {
        return this;
    }

    /** A copy with what the other findings of its report say about it. */
    default Finding beside(List<? extends Finding> all) {
        return this;
    }

    /** Whether it says less than the rows do about the same cause, so that they are reported first. */
    default boolean followsRows() {
        return false;
    }

    /** Whether it needs a check that no test has made, which keeps the comparison from passing. */
    default boolean lacksCheck() {
        return false;
    }

    /** The name of each rule that has decided it, with what that rule applied to. */
    default Stream<Map.Entry<String, String>> rules() {
        return Stream.empty();
    }
}
