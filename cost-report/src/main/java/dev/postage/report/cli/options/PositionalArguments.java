package dev.postage.report.cli.options;

import dev.postage.report.config.selection.UsageException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/**
 * The arguments that belong to no option.
 *
 * @param names those before {@code --}, such as the name of a scenario
 * @param program those after {@code --}, which are passed to {@code java}; empty if there is no {@code --}
 */
public record PositionalArguments(List<String> names, Optional<List<String>> program) {

    /** Splits the positional arguments, as picocli collects them, at {@code --}. */
    public static PositionalArguments of(CommandLine line, List<String> words) {
        List<String> all = line.getParseResult().originalArgs();
        int dashes = all.indexOf("--");
        if (dashes < 0) {
            return new PositionalArguments(List.copyOf(words), Optional.empty());
        }
        int names = words.size() - (all.size() - dashes - 1);
        return new PositionalArguments(
                List.copyOf(words.subList(0, names)), Optional.of(List.copyOf(all.subList(dashes + 1, all.size()))));
    }

    /**
     * The arguments after {@code --}, for a command that passes them to a build.
     *
     * @throws UsageException if there are others
     */
    public List<String> forBuild() {
        if (!names.isEmpty()) {
            throw new UsageException("'" + names.getFirst() + "' is unexpected. Arguments for the build go after '--'");
        }
        return program.orElse(List.of());
    }

    /**
     * The N of {@code SCENARIO [N]} or {@code [N] -- PROGRAM}.
     *
     * @throws UsageException if it is not a number, or if something follows it
     */
    public Optional<Long> messages() {
        int index = program.isPresent() ? 0 : 1;
        if (names.size() <= index) {
            return Optional.empty();
        }
        if (names.size() > index + 1) {
            throw new UsageException("'" + names.get(index + 1) + "' is unexpected: nothing may follow N");
        }
        String text = names.get(index);
        if (!text.matches("[0-9]{1,18}")) {
            throw new UsageException("'" + text + "' is not a number of messages"
                    + (index == 0 ? ": give either a scenario or a program after '--', not both" : ""));
        }
        return Optional.of(Long.valueOf(text));
    }
}
