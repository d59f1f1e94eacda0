package dev.postage.report.compare.suites;

import dev.postage.report.verdict.LimitException;
import java.io.IOException;
import java.util.Optional;

/**
 * The runs that a rule asks for, and what it makes of them. A rule starts nothing itself.
 *
 * @param <S> what is known so far
 */
record RunRequest<S>(Runs runs, Conclusion<S> conclusion) {
    /** Asks for runs, unless what is known leaves it nothing to find out. */
    interface Asker<S> {
        Optional<RunRequest<S>> ask(S known) throws IOException, LimitException;
    }

    /** Says what is known after the runs. */
    interface Conclusion<S> {
        S from(Runs.Counted counted) throws IOException, LimitException;
    }

    static <S> Optional<RunRequest<S>> of(Runs runs, Conclusion<S> conclusion) {
        return Optional.of(new RunRequest<>(runs, conclusion));
    }
}
