package dev.postage.agent.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the independent count has said, in a file beside what it was said of. It holds for one build of the JDK and one
 * state of all else that a count hangs on.
 *
 * @param build of the JDK, as {@link TestJdk#build} gives it
 * @param fixed as {@link CountedState#digest} gives it
 * @param costs by name, empty where they stand elsewhere
 */
record RecordedAnswers(String build, String fixed, SortedMap<String, Cost> costs) {
    private static final Path ANSWERS = Path.of("src", "test", "resources", "dev", "postage", "agent");
    private static final String HEADER =
            "# Said by the independent count; CONTRIBUTING.md tells the command that takes it anew.";
    private static final String BUILD = "jdk ";
    private static final String FIXED = "fixed ";

    /** Whether the independent count is to be asked again, and what it says to be written down. */
    static boolean refreshing() {
        return Boolean.getBoolean("golden.refresh");
    }

    /**
     * Reads the file for a JDK; where there is none, what it gives holds for nothing.
     *
     * @param folder the last part of the package's name
     * @throws IllegalArgumentException when a line of it is none of those that {@link #write} writes
     */
    static RecordedAnswers read(String folder, int feature) throws IOException {
        String build = "";
        String fixed = "";
        SortedMap<String, Cost> costs = new TreeMap<>();
        Path file = file(folder, feature);
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            if (line.startsWith(BUILD)) {
                build = line.substring(BUILD.length());
            } else if (line.startsWith(FIXED)) {
                fixed = line.substring(FIXED.length());
            } else if (!line.equals(HEADER)) {
                String[] answer = line.split(": ", 2);
                costs.put(answer[0], StatedCost.parse(answer[1]).on(feature));
            }
        }
        return new RecordedAnswers(build, fixed, costs);
    }

    void write(String folder, int feature) throws IOException {
        List<String> lines = new ArrayList<>(List.of(HEADER, BUILD + build, FIXED + fixed));
        costs.forEach((name, cost) -> lines.add(name + ": " + new StatedCost(cost, cost).comment()));
        Files.createDirectories(ANSWERS.resolve(folder));
        Files.write(file(folder, feature), lines);
    }

    /** Whether they were given for the same. */
    boolean holdFor(String thisBuild, String thisFixed) {
        return build.equals(thisBuild) && fixed.equals(thisFixed);
    }

    private static Path file(String folder, int feature) {
        return ANSWERS.resolve(folder).resolve("independent-count-" + feature + ".txt");
    }
}
