package dev.postage.agent.library.request;

/** The rules of one {@linkplain Hooks#ROWS_VERSION version of the rows}. See also {@link Framework#since}. */
public record RowsVersion(int number) {
    /** Whether handlers and lambda listeners get rows without a hook of their own. */
    public boolean findsHandlers() {
        return number >= 2;
    }

    /** Whether the handlers that share a row also get one each. */
    public boolean splitsRows() {
        return number >= 3;
    }

    /** Whether a round trip follows its request, instead of staying with the thread that reads the answer. */
    public boolean followsAnswers() {
        return number >= 2;
    }

    /** Whether hooks also match the relocated copies of a library and the older names of its methods. */
    boolean matchesOtherNames() {
        return number >= 2;
    }

    /** Whether a consumer's hooks leave routes, interceptors and batches to the framework above it. */
    boolean defersToFrameworks() {
        return number >= 2;
    }
}
