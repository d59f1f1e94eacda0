package dev.postage.report.launch;

import dev.postage.report.code.classpath.ClassPath;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Java program. Its arguments may contain placeholders such as <code>{n}</code>.
 *
 * @param words everything after {@code java}: JVM options, the main class or jar, and the program's arguments
 * @param directory its working directory
 * @param inputs its environment variables and standard input
 */
public record Program(List<String> words, Path directory, Inputs inputs) {

    /** After a dollar sign, it is Log4j's syntax and belongs to the program. */
    private static final Pattern VARIABLE = Pattern.compile("(?<!\\$)\\{env:(\\w+)}");

    public Program {
        words = List.copyOf(words);
    }

    /** A program without variables or standard input. */
    public Program(List<String> words, Path directory) {
        this(words, directory, Inputs.NONE);
    }

    /** Whether an argument or input contains this placeholder, which includes its braces. */
    public boolean mentions(String placeholder) {
        return words.stream().anyMatch(word -> word.contains(placeholder)) || inputs.mention(placeholder);
    }

    /** Whether it mentions <code>{size}</code>, other than in its own <code>${size}</code>. */
    boolean takesSize() {
        return !atSize(1).equals(this);
    }

    Program atSize(long size) {
        return filledBy(text -> Sizes.PLACEHOLDER.matcher(text).replaceAll(Long.toString(size)));
    }

    /** The program's class path. */
    public ClassPath classPath() {
        Map<String, String> environment = new HashMap<>(inputs.others());
        inputs.variables()
                .forEach((name, given) -> given.or(() -> Optional.ofNullable(System.getenv(name)))
                        .ifPresent(value -> environment.put(name, value)));
        return ClassPath.of(words, environment, directory);
    }

    /** A copy with each placeholder replaced by its value. */
    public Program filled(Map<String, String> values) {
        return filledBy(text -> filled(text, values));
    }

    /** The names of the environment variables that its arguments and variables refer to as <code>{env:NAME}</code>. */
    public List<String> referencedVariables() {
        Stream<String> values = inputs.variables().values().stream().flatMap(Optional::stream);
        return Stream.concat(words.stream(), values)
                .flatMap(word -> VARIABLE.matcher(word).results())
                .map(found -> found.group(1))
                .toList();
    }

    /**
     * A copy with the values of the {@link #referencedVariables} filled in.
     *
     * @throws LaunchException if one of them is not set
     */
    Program withVariables(Map<String, String> environment) throws LaunchException {
        for (String name : referencedVariables()) {
            if (!environment.containsKey(name)) {
                throw new LaunchException("the environment variable " + name
                        + " is not set. Export it, or replace {env:" + name + "} with its value");
            }
        }
        return filledBy(text -> VARIABLE.matcher(text)
                .replaceAll(
                        found -> Matcher.quoteReplacement(environment.getOrDefault(found.group(1), found.group()))));
    }

    private Program filledBy(UnaryOperator<String> filling) {
        return new Program(words.stream().map(filling).toList(), directory, inputs.filled(filling));
    }

    /** A copy with other words, and the same directory and inputs. */
    public Program withWords(List<String> others) {
        return new Program(others, directory, inputs);
    }

    /** A copy with JVM options before the program's own, which therefore override them. */
    public Program withOptions(List<String> options) {
        return withWords(Stream.concat(options.stream(), words.stream()).toList());
    }

    private static String filled(String word, Map<String, String> values) {
        String filled = word;
        for (Map.Entry<String, String> value : values.entrySet()) {
            filled = filled.replace(value.getKey(), value.getValue());
        }
        return filled;
    }
}
