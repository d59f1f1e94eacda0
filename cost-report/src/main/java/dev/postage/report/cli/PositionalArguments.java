package dev.postage.report.cli;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/**
 * The words of a command that belong to no option.
 *
 * @param names those before {@code --}, such as a scenario's name
 * @param program those behind it, which are typed after {@code java}; empty without {@code --}
 */
record PositionalArguments(List<String> names, Optional<List<String>> program) {

    /** @param words both, as picocli gives them */
    static PositionalArguments of(CommandLine line, List<String> words) {
        List<String> all = line.getParseResult().originalArgs();
        int dashes = all.indexOf("--");
        if (dashes < 0) {
            return new PositionalArguments(List.copyOf(words), Optional.empty());
        }
        int names = words.size() - (all.size() - dashes - 1);
        return new PositionalArguments(
                List.copyOf(words.subList(0, names)), Optional.of(List.copyOf(all.subList(dashes + 1, all.size()))));
    }
}
