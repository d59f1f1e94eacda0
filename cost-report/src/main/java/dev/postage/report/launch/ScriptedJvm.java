package dev.postage.report.launch;

import dev.postage.report.launch.process.LinuxProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a start script has started its service's JVM.
 *
 * @param script as the user wrote it
 * @param words everything after {@code java}
 * @param files the files that the words and variables named while the JVM ran
 */
record ScriptedJvm(
        String script, List<String> words, Map<String, String> environment, Path directory, List<File> files) {

    /** No process has this ID. Unlike a small one, it is not recorded in baselines, where it would differ each time. */
    private static final String NO_PROCESS = Integer.toString(Integer.MAX_VALUE);

    /**
     * Reads it from the running process.
     *
     * @param processes all that the script has running
     * @param measured the Java that will run in its place
     * @throws LaunchException if the script has chosen another Java
     */
    static ScriptedJvm of(String script, LinuxProcess java, List<ProcessHandle> processes, JavaHome measured)
            throws IOException, LaunchException {
        if (!java.executable().equals(measured.executable().toRealPath())) {
            throw otherJava(script, java.executable().getParent().getParent(), measured);
        }
        Set<String> ids =
                processes.stream().map(process -> Long.toString(process.pid())).collect(Collectors.toSet());
        List<String> words =
                java.arguments().stream().map(word -> withoutId(word, ids)).toList();
        Map<String, String> environment = java.environment();
        Path directory = java.directory();
        List<File> files = Stream.concat(words.stream(), environment.values().stream())
                .flatMap(text -> Stream.of(text.split("[=:,@]", -1)))
                .map(name -> name.startsWith("/") ? new File(name) : new File(directory.toFile(), name))
                .filter(file -> file.exists() && !file.getName().endsWith("pid"))
                .toList();
        return new ScriptedJvm(script, words, environment, directory, files);
    }

    private static LaunchException otherJava(String script, Path home, JavaHome measured) {
        String start = script + " runs the Java in " + home;
        return new LaunchException(
                JavaHome.isUsable(home)
                        ? start + ", but Postage measures with " + measured.home() + ". Add --java " + home
                                + ", or make the script use JAVA_HOME"
                        : start + ", but Postage needs a JDK 17 or newer. Make the script use JAVA_HOME, or "
                                + StartScript.INSTEAD);
    }

    /** Maven's appassembler passes {@code -Dapp.pid=$$}. */
    private static String withoutId(String word, Set<String> ids) {
        int value = word.indexOf('=') + 1;
        return word.matches("(?i)-D[^=]*pid=\\d+") && ids.contains(word.substring(value))
                ? word.substring(0, value) + NO_PROCESS
                : word;
    }

    /**
     * To be called once the script has ended.
     *
     * @throws LaunchException if it has cleaned up something that the JVM was given
     */
    void requireFiles() throws LaunchException {
        Optional<File> gone = files.stream().filter(file -> !file.exists()).findFirst();
        if (gone.isPresent()) {
            throw new LaunchException(script + " passes " + gone.get() + " to Java, and it is deleted when the service"
                    + " stops. Postage runs the script only once and then starts that JVM itself, so keep the file, or "
                    + StartScript.INSTEAD);
        }
    }

    /**
     * The program that starts the same JVM. As with any other, only the variables that the user has named become part of its fingerprint.
     *
     * @param given the script with its arguments
     * @param standard the variables that Postage has given to the script
     * @param own this process's environment
     */
    Program program(Program given, Map<String, String> standard, Map<String, String> own) throws LaunchException {
        SortedMap<String, Optional<String>> named = new TreeMap<>(given.inputs().variables());
        named.keySet().retainAll(environment.keySet());
        named.replaceAll(
                (name, value) -> value.isEmpty() && environment.get(name).equals(own.get(name))
                        ? value
                        : Optional.of(environment.get(name)));
        Map<String, String> others = new TreeMap<>(environment);
        others.keySet().removeAll(named.keySet());
        // these need not be hidden in the service's output, and every measured JVM gets them
        List.of("LANG", "TZ").forEach(name -> others.remove(name, standard.get(name)));
        Optional<String> input = given.inputs().file(given.directory()).map(Path::toString);
        return new Program(
                words, isSame(given.directory()) ? given.directory() : directory, new Inputs(named, input, others));
    }

    private boolean isSame(Path other) {
        try {
            return other.toRealPath().equals(directory);
        } catch (IOException _) {
            return false;
        }
    }
}
