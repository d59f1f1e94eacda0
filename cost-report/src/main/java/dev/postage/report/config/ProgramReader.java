package dev.postage.report.config;

import dev.postage.report.launch.Inputs;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.Replay;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads the keys that describe how to start a program: main class or jar, class path, JVM options and arguments.
 *
 * @param folder what file names are relative to
 * @param classPath the file's top-level class path, for programs without their own
 * @param fallbackClassPath used if the file sets no class path for a program
 */
record ProgramReader(Path folder, Optional<YamlNode> classPath, Optional<String> fallbackClassPath) {

    static final Set<String> KEYS = Set.of("main", "jar", "classPath", "arguments", "jvm", "env");
    private static final String WILDCARD = "*";

    /** Reads a section that has only the keys of a program. Postage controls such a program through its standard input. */
    Program service(YamlNode node) throws ConfigurationException {
        YamlMapping section = YamlMapping.section(node);
        section.allow(KEYS);
        return program(section);
    }

    /** Reads a section that describes a program among other things. */
    Program program(YamlMapping section) throws ConfigurationException {
        List<String> words = new ArrayList<>(section.values("jvm", YamlMapping::text));
        Optional<String> main = section.optional("main", YamlMapping::text);
        Optional<String> jar = section.optional("jar", this::existing);
        if (main.isPresent() == jar.isPresent()) {
            throw new ConfigurationException(
                    section.position(),
                    (main.isPresent() ? "both 'main' and 'jar' are" : "neither 'main' nor 'jar' is") + " set in "
                            + section.path() + ". Set exactly one of them");
        }
        if (main.isPresent()) {
            words.addAll(List.of("-cp", classPath(section), main.get()));
        } else {
            words.addAll(List.of("-jar", jar.orElseThrow()));
        }
        words.addAll(section.values("arguments", YamlMapping::text));
        return new Program(words, folder, inputs(section));
    }

    /** Reads a section that describes a replay. */
    Program replay(YamlMapping section) throws ConfigurationException {
        for (String key : List.of("main", "jar", "arguments", "sizes")) {
            if (section.has(key)) {
                throw section.errorAt(
                        key,
                        "'" + key + "' cannot be combined with 'replay', which calls the delivery itself. Remove it");
            }
        }
        List<String> words = new ArrayList<>(section.values("jvm", YamlMapping::text));
        words.addAll(List.of("-cp", classPath(section)));
        try {
            words.addAll(Replay.of(
                            section.required("replay", this::existing),
                            section.values("delivery", YamlMapping::text),
                            section.optional("kind", YamlMapping::text))
                    .words());
        } catch (IllegalArgumentException e) {
            throw section.errorAt("replay", e.getMessage());
        }
        return new Program(words, folder, inputs(section));
    }

    /** Reads a section that describes a service with a start script. */
    Program scripted(YamlMapping section) throws ConfigurationException {
        for (String key : List.of("main", "jar", "classPath", "jvm")) {
            if (section.has(key)) {
                throw section.errorAt(
                        key,
                        "'" + key + "' cannot be combined with 'script', which decides how Java is started. Remove it;"
                                + " most scripts take JVM options from JAVA_OPTS, which you can set in 'env'");
            }
        }
        String script = section.required("script", this::existing);
        // a bare name could also be that of a class
        List<String> words = new ArrayList<>(List.of(script.contains("/") ? script : "./" + script));
        words.addAll(section.values("arguments", YamlMapping::text));
        return new Program(words, folder, inputs(section));
    }

    private static Inputs inputs(YamlMapping section) throws ConfigurationException {
        Optional<String> standardInput = section.optional("stdin", YamlMapping::text);
        try {
            return Inputs.of(section.optional("env", ProgramReader::variables).orElse(List.of()), standardInput);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(
                    section.entries().get("env").value().position(), e.getMessage());
        }
    }

    /** A list as on the command line, or a section of names and values. */
    private static List<String> variables(YamlNode node) throws ConfigurationException {
        return node instanceof YamlMapping section
                ? section.all(YamlMapping::text).entrySet().stream()
                        .map(variable -> variable.getKey() + "=" + variable.getValue())
                        .toList()
                : YamlMapping.texts(node);
    }

    private String classPath(YamlMapping section) throws ConfigurationException {
        Optional<YamlNode> given = section.optional("classPath", node -> node).or(() -> classPath);
        if (given.isEmpty()) {
            String message = (section.has("replay") ? "'replay'" : "'main'") + " needs a 'classPath'. Add one to "
                    + section.path() + " or at the top level";
            return fallbackClassPath.orElseThrow(() -> new ConfigurationException(section.position(), message));
        }
        List<String> entries = new ArrayList<>();
        YamlMapping.list(given.get(), this::entry).forEach(entries::addAll);
        return String.join(File.pathSeparator, entries);
    }

    private List<String> entry(YamlNode node) throws ConfigurationException {
        String text = YamlMapping.text(node);
        return text.endsWith("/" + WILDCARD)
                ? jars(node, text.substring(0, text.length() - 2))
                : List.of(existing(node));
    }

    /** Expands a wildcard in sorted order. The JVM would use the file system's order, which differs between machines. */
    private List<String> jars(YamlNode node, String name) throws ConfigurationException {
        TreeSet<String> jars = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve(name), "*.jar")) {
            files.forEach(file -> jars.add(name + "/" + file.getFileName()));
        } catch (IOException _) {
            throw missing(node);
        }
        if (jars.isEmpty()) {
            throw missing(node);
        }
        return List.copyOf(jars);
    }

    private String existing(YamlNode node) throws ConfigurationException {
        String text = YamlMapping.text(node);
        if (!Files.exists(folder.resolve(text))) {
            throw missing(node);
        }
        return text;
    }

    private ConfigurationException missing(YamlNode node) throws ConfigurationException {
        return new ConfigurationException(
                node.position(),
                node.path() + " names '" + YamlMapping.text(node) + "', which does not exist in " + folder
                        + ". Build it first, or correct the path. With 'postage compare', put the goal or task that builds it after '--'");
    }
}
