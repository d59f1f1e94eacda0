package dev.postage.report.cli;

import dev.postage.report.files.Spelling;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** Names mistyped commands and options, with what was probably meant. */
final class Typos {
    private Typos() {}

    /** The first option that the command has not recognised so far, without its value. */
    static Optional<String> unknownOption(CommandLine command) {
        return optionsIn(command.getUnmatchedArguments()).stream().findFirst();
    }

    /** The words that look like options, without their values. */
    static List<String> optionsIn(List<String> words) {
        return words.stream()
                .takeWhile(word -> !word.equals("--"))
                .filter(word -> word.matches("--?[A-Za-z].*"))
                .map(word -> word.replaceFirst("=.*", ""))
                .toList();
    }

    static String message(String option, Collection<String> known) {
        String hint = Spelling.hint(option, known);
        String advice = option.startsWith("--")
                ? " Valid options are " + String.join(", ", known)
                : " Arguments for java or for the build go after '--'";
        return "unknown option '" + option + "'." + (hint.isEmpty() ? advice : hint);
    }

    /** @param known separated by commas */
    static String unknownCommand(String word, String known) {
        String hint = Spelling.hint(word, List.of(known.split(", ", -1)));
        return "unknown command '" + word + "'" + (hint.isEmpty() ? ": use one of " + known : "." + hint);
    }
}
