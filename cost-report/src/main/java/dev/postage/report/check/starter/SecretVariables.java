package dev.postage.report.check.starter;

import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.launch.CommandSecrets;
import dev.postage.report.launch.Load;
import dev.postage.report.launch.NamedValue;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.Secrets;
import dev.postage.report.launch.Sizes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** A program's settings for a file that will be committed: environment variables take the place of possible {@link Secrets}. */
final class SecretVariables {
    /** The number of messages, their size and the port differ between runs, so they stay in the file. */
    private static final Pattern AROUND_PLACEHOLDERS = Pattern.compile("(?=\\{(n|size|port)})|(?<=\\{(n|size|port)})");

    /** Starts like a word, unlike an option or a placeholder. */
    private static final Pattern WORD = Pattern.compile("[./]?\\w");

    private final Secrets secrets;
    private final String size;
    private final List<String> names = new ArrayList<>();
    private final Set<String> doubtful = new LinkedHashSet<>();
    private final List<String> environment = new ArrayList<>();
    private final List<String> options = new ArrayList<>();
    private final List<String> arguments = new ArrayList<>();

    /** @param sizes needed to recognise the name of a file that exists for each size */
    SecretVariables(Program program, Sizes sizes) {
        size = sizes.isEmpty() ? "1" : Long.toString(sizes.largest());
        secrets = new Secrets(program.directory());
        JavaArguments java = new JavaArguments(program.words());
        program.inputs()
                .variables()
                .forEach((name, value) ->
                        environment.add(value.map(text -> variable(name, text)).orElse(name)));
        java.otherOptions().forEach(option -> options.add(word(NamedValue.ofOption(option))));
        NamedValue.ofArguments(java.arguments()).forEach(argument -> arguments.add(word(argument)));
    }

    /** The variables that the user has to export. */
    List<String> names() {
        return names;
    }

    /** The settings that keep a word which could be a password. It names no value, because it is printed. */
    List<String> doubtful() {
        return List.copyOf(doubtful);
    }

    List<String> environment() {
        return environment;
    }

    List<String> options() {
        return options;
    }

    List<String> arguments() {
        return arguments;
    }

    /** A command or URL, or a variable in place of all of it: replacing only the secret would depend on how it is quoted. */
    String command(String key, String text) {
        if (CommandSecrets.areIn(text)) {
            return "{env:" + newName(key) + "}";
        }
        if (text.contains(" ")) {
            doubtful.add("'" + key + "'");
        }
        return text;
    }

    private String variable(String name, String value) {
        if (AROUND_PLACEHOLDERS.matcher(value).find() || !secrets.isSecret(name, value)) {
            return word(new NamedValue(name, name + "=", value));
        }
        names.add(name);
        return name;
    }

    private String word(NamedValue word) {
        if (word.value().matches("\\{env:\\w+}")
                || !secrets.isSecret(
                        word.name(),
                        word.value()
                                .replace(ScenarioPlan.DELIVERIES, "1")
                                .replace(ScenarioPlan.SIZE, size)
                                .replace(Load.PORT, "1"))) {
            noteIfDoubtful(word.name(), word.value());
            return word.prefix() + word.value();
        }
        StringBuilder text = new StringBuilder(word.prefix());
        for (String part : AROUND_PLACEHOLDERS.split(word.value(), -1)) {
            boolean secret = !AROUND_PLACEHOLDERS.matcher(part).find() && secrets.isSecret(word.name(), part);
            if (!secret) {
                noteIfDoubtful(word.name(), part);
            }
            text.append(secret ? "{env:" + newName(word.name()) + "}" : part);
        }
        return text.toString();
    }

    private void noteIfDoubtful(String name, String value) {
        if (WORD.matcher(value).lookingAt() && secrets.isUnknown(name, value)) {
            doubtful.add(name.isEmpty() ? "argument " + (arguments.size() + 1) : name);
        }
    }

    /** {@code -Ddb.password} becomes {@code APP_DB_PASSWORD}. The prefix avoids the shell's own variables, such as {@code USER}. */
    private String newName(String setting) {
        String words =
                setting.replaceFirst("^-(D|XX:|-)?", "").replaceFirst(":.*", "").replaceAll("\\W+", "_");
        String base = "APP_" + (words.isEmpty() ? "ARGUMENT" : words.toUpperCase(Locale.ROOT));
        String name = base;
        for (int number = 2; names.contains(name); number++) {
            name = base + "_" + number;
        }
        names.add(name);
        return name;
    }
}
