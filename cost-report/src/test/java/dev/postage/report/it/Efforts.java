package dev.postage.report.it;

import dev.postage.report.launch.TestPrograms;
import dev.postage.report.launch.programs.Effort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Measures {@link Effort} in a folder. */
record Efforts(Path folder) {
    static final String POINT = Effort.class.getName() + "#handle";
    static final String JSON = "result.json";

    /**
     * Measures messages of so many steps and objects.
     *
     * @param at the sizes of the runs; with a delivery point, "4,8" needs two JVMs and "10,20" three
     */
    Measurement count(String at, String steps, int objects, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of("--at", at, "--json", JSON));
        words.addAll(List.of(options));
        words.addAll(List.of("--", "-cp", TestPrograms.classes().toString(), Effort.class.getName()));
        // they stand for a change to the code, and a baseline would take arguments for other input
        words.addAll(List.of("{env:STEPS}", "{env:OBJECTS}", "{n}"));
        return Measurement.of(folder, words, Map.of("STEPS", steps, "OBJECTS", Integer.toString(objects)));
    }

    /** The scenario in the latest JSON result. */
    JsonNode scenario() throws IOException {
        return new ObjectMapper().readTree(folder.resolve(JSON).toFile()).at("/scenarios/0");
    }
}
