package dev.postage.report.config;

import dev.postage.report.cost.Owners;
import dev.postage.report.files.Spelling;
import dev.postage.report.files.TextFile;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The contents of a configuration file.
 *
 * @param file the file that was read
 * @param owners the rules that attribute classes to owners
 * @param scenarios at least one, with unique names
 */
public record Configuration(
        Path file, RunDefaults defaults, Owners owners, BrokerPrograms messaging, List<ConfiguredScenario> scenarios) {

    /** The maximum number of scenarios that can be measured at once. Each needs a JVM with a 1 GB heap. */
    public static final int MOST_JOBS = 64;

    /** A configuration is written by hand, so a larger file is probably the wrong one. */
    private static final int MAX_BYTES = 1 << 20;

    private static final List<Path> DEFAULT_PATHS =
            List.of(Path.of("postage.yaml"), Path.of("fixtures", "postage.yaml"));

    public Configuration {
        scenarios = List.copyOf(scenarios);
    }

    /**
     * Finds the default configuration file: {@code postage.yaml}, or else {@code fixtures/postage.yaml}.
     *
     * @param folder the folder to search
     * @throws ConfigurationException if neither exists
     */
    public static Path find(Path folder) throws ConfigurationException {
        return DEFAULT_PATHS.stream()
                .map(folder::resolve)
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> new ConfigurationException("there is no postage.yaml or fixtures/postage.yaml in "
                        + folder.toAbsolutePath().normalize() + "."
                        + Spelling.hint(folder.resolve(DEFAULT_PATHS.getFirst()))
                        + " Create one, or pass its path with --config"));
    }

    /**
     * Reads a configuration file.
     *
     * @param classPath the default class path of its programs, in the syntax of {@code java -cp}
     * @throws ConfigurationException if it cannot be read or is invalid
     */
    public static Configuration read(Path file, Optional<String> classPath) throws ConfigurationException {
        return read(file, classPath, displayName(file));
    }

    /**
     * Reads a configuration file.
     *
     * @param classPath the default class path of its programs, in the syntax of {@code java -cp}
     * @param name the name to use for the file in messages and results
     * @throws ConfigurationException if it cannot be read or is invalid
     */
    public static Configuration read(Path file, Optional<String> classPath, String name) throws ConfigurationException {
        return new ConfigurationReader(file, classPath).configuration(YamlReader.read(name, text(file)));
    }

    /** Messages and results show the path relative to the working directory. */
    private static String displayName(Path file) {
        Path here = Path.of("").toAbsolutePath();
        return file.startsWith(here) ? here.relativize(file).toString() : file.toString();
    }

    private static String text(Path file) throws ConfigurationException {
        try {
            long size = Files.size(file);
            if (size > MAX_BYTES) {
                throw new ConfigurationException(file + " is too large for a configuration file: it has " + size
                        + " bytes, and the limit is " + MAX_BYTES);
            }
            return TextFile.read(file);
        } catch (NoSuchFileException _) {
            throw new ConfigurationException(
                    file + " does not exist." + Spelling.hint(file) + " Check the path given with --config");
        } catch (CharConversionException e) {
            throw new ConfigurationException(e.getMessage());
        } catch (IOException e) {
            throw new ConfigurationException(file + " cannot be read: " + e.getMessage());
        }
    }
}
