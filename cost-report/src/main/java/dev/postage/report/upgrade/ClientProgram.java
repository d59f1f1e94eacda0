package dev.postage.report.upgrade;

import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.releases.Library;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program that is measured with releases of a library. <code>{version}</code> stands for the release in all its words.
 *
 * @param library that changes
 * @param plan the program without it
 * @param sources files and folders with sources of the program, compiled for each release
 * @param preparation what a shell runs before each release is measured, such as a generator of code for it
 */
public record ClientProgram(Library library, ScenarioPlan plan, List<String> sources, Optional<String> preparation) {
    /** Stands for the release. */
    public static final String VERSION = "{version}";

    public ClientProgram {
        sources = List.copyOf(sources);
    }

    /** The same with the release in all words. */
    ClientProgram with(String version) {
        return new ClientProgram(
                library,
                plan.running(plan.program().filled(Map.of(VERSION, version)))
                        .called(plan.name().replace(VERSION, version)),
                sources.stream().map(source -> source.replace(VERSION, version)).toList(),
                preparation.map(command -> command.replace(VERSION, version)));
    }
}
