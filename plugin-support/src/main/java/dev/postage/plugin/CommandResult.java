package dev.postage.plugin;

/**
 * How a {@code postage} command ended.
 *
 * @param exitCode the exit code of its process
 * @param subject what its limits apply to: {@code message} or {@code test}
 * @param advice a sentence and a space that follow a broken limit; may be empty
 */
public record CommandResult(int exitCode, String subject, String advice) {
    /** The outcome when there was nothing to measure. */
    public static final CommandResult PASSED = new CommandResult(0);

    static final int LIMIT_BROKEN = 3;
    private static final int NOT_COMPARABLE = 4;
    private static final int IMPROVED = 5;

    CommandResult(int exitCode) {
        this(exitCode, "message", "");
    }

    CommandResult savedWith(String command) {
        return advising("To save the baseline again, run '" + command + "'. ");
    }

    CommandResult advising(String sentence) {
        return new CommandResult(exitCode, subject, sentence);
    }

    /**
     * Returns normally if the build may continue.
     *
     * @param details where the user finds the reason, such as "See the output above."
     * @throws PostageException if a limit is broken or could not be checked, or if the command failed
     */
    public void require(String details) throws PostageException {

        switch (exitCode) {
            case 0, IMPROVED -> {}
            case LIMIT_BROKEN ->
                throw new PostageException("A " + subject + " costs more than its limit. " + advice + details, true);
            case NOT_COMPARABLE -> throw new PostageException("The limits could not be checked. " + details, true);
            default -> throw new PostageException("Postage failed with exit code " + exitCode + ". " + details);
        }
    }

    /**
     * Returns normally if the build may continue.
     *
     * @throws PostageException otherwise; its message refers to the command's output
     */
    public void require() throws PostageException {
        require("See the output above.");
    }
}
