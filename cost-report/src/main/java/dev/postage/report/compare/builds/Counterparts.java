package dev.postage.report.compare.builds;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects modules by their folders, for a base that lacks a module which the user has named or is in. The working
 * tree's build has shown what the user means, and the base builds as much of that as it has.
 *
 * @param selected the folders of the modules that the user has chosen in the working tree
 * @param compiled the folders of the modules whose main code was compiled there
 */
record Counterparts(List<Path> selected, List<Path> compiled) {
    private static final Pattern LIST = Pattern.compile("(-pl|--projects|-rf|--resume-from)(=.*)?");
    private static final Pattern PLACE = Pattern.compile("(-f|--file|-p|--project-dir)(=.*)?");
    private static final Pattern TASK_PATH = Pattern.compile("(?!-)[^=]*:[^=]*");

    /** Call this while the commit of the build is checked out. */
    static Counterparts of(BuildResult build) {
        Stream<BuiltModule> compiled = build.modules().stream()
                .filter(module -> module.folders().layout().main().stream().anyMatch(Files::isDirectory));
        return new Counterparts(
                build.modules().stream()
                        .filter(BuiltModule::selected)
                        .map(BuiltModule::folder)
                        .toList(),
                compiled.map(BuiltModule::folder).toList());
    }

    /** The same modules in other folders. */
    Counterparts moved(UnaryOperator<Path> folder) {
        return new Counterparts(
                selected.stream().map(folder).toList(),
                compiled.stream().map(folder).toList());
    }

    /** Whether the user's arguments may name a module. */
    static boolean areNamedIn(List<String> arguments) {
        return Stream.of(LIST, PLACE, TASK_PATH)
                .anyMatch(pattern -> arguments.stream().anyMatch(pattern.asMatchPredicate()));
    }

    /**
     * Asks for the counterparts, and removes the options that they replace.
     *
     * @param arguments the user's, which are edited in place
     * @param changed the files that differ between the commits
     * @return the folder to start the build in, which the base may lack too
     */
    Path request(BuildExchange exchange, List<String> arguments, Path folder, List<Path> changed) throws IOException {
        boolean listed = !remove(LIST, arguments).isEmpty();
        List<Path> origins = ChangedModules.originsOfTests(selected, changed);
        exchange.set(
                "counterparts",
                Stream.concat(selected.stream(), origins.stream()).toList());
        exchange.set("origins", origins);
        exchange.set("compiled", compiled);
        exchange.set("also-make", !listed || arguments.contains("-am") || arguments.contains("--also-make"));
        Optional<Path> missing = remove(PLACE, new ArrayList<>(arguments)).stream()
                .map(place -> folder.resolve(place).normalize())
                .filter(place -> !Files.isRegularFile(place) && !Build.isIn(place))
                .findFirst();
        missing.ifPresent(_ -> remove(PLACE, arguments));
        return missing.orElse(folder);
    }

    /** Removes each use of an option, and returns its values. */
    static List<String> remove(Pattern option, List<String> arguments) {
        List<String> values = new ArrayList<>();
        for (int i = arguments.size() - 1; i >= 0; i--) {
            if (option.matcher(arguments.get(i)).matches()) {
                String[] parts = arguments.remove(i).split("=", 2);
                values.add(parts.length > 1 ? parts[1] : arguments.remove(i));
            }
        }
        return values;
    }
}
