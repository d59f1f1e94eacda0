package dev.postage.report.cli;

import dev.postage.report.files.EditDistance;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** Names mistyped commands and options, with what was probably meant. */
final class Typos {
    private static final int MAX_EDITS = 2;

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
        return "unknown option '" + option + "'. "
                + nearest(option, known)
                        .orElse(
                                option.startsWith("--")
                                        ? "Valid options are " + String.join(", ", known)
                                        : "Arguments for java or for the build go after '--'");
    }

    /** @param known separated by commas */
    static String unknownCommand(String word, String known) {
        return "unknown command '" + word + "'"
                + nearest(word, List.of(known.split(", ", -1)))
                        .map(question -> ". " + question)
                        .orElse(": use one of " + known);
    }

    private static Optional<String> nearest(String typed, Collection<String> known) {
        int letters = typed.replace("-", "").length();
        return known.stream()
                .filter(name -> EditDistance.between(typed, name) <= Math.min(MAX_EDITS, letters / 2))
                .min(Comparator.comparingInt(name -> EditDistance.between(typed, name)))
                .map(name -> "Did you mean '" + name + "'?");
    }
}
