package dev.postage.report.cli;

import dev.postage.report.console.Console;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.releases.Dependency;
import dev.postage.report.releases.Library;
import dev.postage.report.releases.Maven;
import dev.postage.report.releases.Repositories;
import dev.postage.report.upgrade.ClientProgram;
import dev.postage.report.upgrade.ProgramMeter;
import dev.postage.report.upgrade.ReleaseMeasurements;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options on what stands beside a library whose releases are compared. */
final class LibraryOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--with",
            paramLabel = "GROUP:ARTIFACT[:VERSION[:CLASSIFIER]]",
            description =
                    "Another library or BOM that the program needs; may be given several times. Without a version, it gets"
                            + " the one that a BOM sets, or that of its group among the release's dependencies.")
    private List<String> others = new ArrayList<>();

    @Option(
            names = "--sources",
            paramLabel = "FILE|FOLDER",
            description = "Java sources of the program, compiled for each release; may be given several times.")
    private List<String> sources = new ArrayList<>();

    @Option(
            names = "--prepare",
            paramLabel = "COMMAND",
            description =
                    "What a shell runs before each release is measured, such as a generator of code. {version} stands"
                            + " for the release, here as in --sources and in the program's words.")
    private Optional<String> preparation = Optional.empty();

    /**
     * What measures the program with releases of a library.
     *
     * @param named the releases that the user has named, which are checked here
     */
    ReleaseMeasurements releases(
            String name, List<String> named, ScenarioPlan plan, ProgramMeter meter, Console console, Cleanup cleanup)
            throws LaunchException {
        Library library = parsed(name, Library::parse);
        named.forEach(release -> parsed(release, text -> Dependency.release(library, text)));
        List<Dependency> dependencies =
                others.stream().map(other -> parsed(other, Dependency::parse)).toList();
        Maven maven = Maven.installed(console.environment(), console.directory());
        return new ReleaseMeasurements(
                new ClientProgram(library, plan, sources, preparation),
                new Repositories(library, dependencies, maven, TempFolder.make(cleanup), cleanup),
                meter,
                TempFolder.make(cleanup),
                cleanup);
    }

    private <T> T parsed(String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw wrong(e.getMessage());
        }
    }

    private ParameterException wrong(String sentence) {
        return new ParameterException(command.commandLine(), sentence);
    }
}
