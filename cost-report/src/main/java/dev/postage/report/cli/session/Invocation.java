package dev.postage.report.cli.session;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The user's command line, from which Postage derives follow-up commands that can be pasted into the same shell.
 *
 * @param launcher the words that start Postage
 * @param arguments the words after them
 */
public record Invocation(List<String> launcher, List<String> arguments) {

    /** Starts with {@code postage} if that is on the {@code PATH}, and otherwise names this JVM and its jar. */
    public static Invocation of(Map<String, String> environment, Class<?> mainClass, List<String> arguments) {
        boolean installed = Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, "postage"))
                .anyMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file));
        if (installed) {
            return new Invocation(List.of("postage"), arguments);
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = System.getProperty("java.class.path");
        return new Invocation(
                classPath.contains(File.pathSeparator)
                        ? List.of(java, "-cp", classPath, mainClass.getName())
                        : List.of(java, "-jar", classPath),
                arguments);
    }

    /** Another command of Postage. */
    public Invocation running(String... words) {
        return new Invocation(launcher, List.of(words));
    }

    /** With other words in place of an argument. */
    public Invocation replacing(String word, String... replacement) {
        List<String> words = new ArrayList<>(arguments);
        int index = words.indexOf(word);
        if (index >= 0) {
            words.remove(index);
            words.addAll(index, List.of(replacement));
        }
        return new Invocation(launcher, words);
    }

    /** Without an option that takes one value. */
    public Invocation without(String option) {
        List<String> words = new ArrayList<>(arguments);
        for (int i = endOfOptions() - 1; i >= 0; i--) {
            if (words.get(i).equals(option)) {
                words.subList(i, i + 2).clear();
            } else if (words.get(i).startsWith(option + "=")) {
                words.remove(i);
            }
        }
        return new Invocation(launcher, words);
    }

    /** With this value for an option. */
    public Invocation with(String option, String value) {
        Invocation others = without(option);
        List<String> words = new ArrayList<>(others.arguments);
        words.addAll(others.endOfOptions(), List.of(option, value));
        return new Invocation(launcher, words);
    }

    private int endOfOptions() {
        return arguments.contains("--") ? arguments.indexOf("--") : arguments.size();
    }

    @Override
    public String toString() {
        return ShellQuoting.join(
                Stream.concat(launcher.stream(), arguments.stream()).toList());
    }
}
