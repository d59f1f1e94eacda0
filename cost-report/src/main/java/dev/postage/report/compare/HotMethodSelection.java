package dev.postage.report.compare;

import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.directives.Directive;
import dev.postage.report.code.directives.Directives;
import dev.postage.report.code.directives.HotDirective;
import dev.postage.report.code.directives.HotMethodFinder;
import dev.postage.report.code.directives.HotPath;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.compare.suites.SavedSuites;
import dev.postage.report.files.SourceSyntax;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.LimitException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Selects the hot methods of a comparison: the methods that the user has named, and those with a {@code postage:hot}
 * directive at either commit.
 */
final class HotMethodSelection {
    private final WorkingCopy repository;
    private final Commit now;
    private final HotMethodFinder finder;
    private final boolean skippedModules;

    /**
     * Begins with the methods that the user has named.
     *
     * @param names such as {@code Decoder#decode}
     * @throws LimitException if one of them matches no method
     */
    HotMethodSelection(WorkingCopy repository, Commit now, CountedSuites built, List<String> names)
            throws LaunchException, LimitException, InterruptedException {
        this.repository = repository;
        this.now = now;
        this.finder = new HotMethodFinder(
                built.classes().values().stream().flatMap(List::stream).toList());
        this.skippedModules = !built.build().unreached().isEmpty();
        for (String name : names) {
            if (!finder.add(name) && !mayBeInSkippedModule(name)) {
                throw new LimitException(finder.whyUnknown(name));
            }
        }
    }

    /** Whether a name may refer to a module that was not compiled, because the change cannot affect it. */
    private boolean mayBeInSkippedModule(String name) throws LaunchException, InterruptedException {
        List<String> parts = List.of(name.split("[.$]|(Kt)?#.*", 0));
        return skippedModules
                && !finder.hasClassOf(name)
                && repository.files(now.hash()).stream()
                        .filter(SourceSyntax::isSource)
                        .anyMatch(file -> parts.contains(file.replaceAll(".*/|\\.\\w+$", "")));
    }

    /**
     * Adds the directives of both commits, and returns all hot methods. Warns about current directives of any kind that
     * have no effect.
     */
    List<HotPath> selectAll(Commit base, SavedSuites before, Edits edits, Consumer<String> notes)
            throws LaunchException, InterruptedException {
        Directives today = directivesAt(repository, now);
        List<String> changed = repository.changedFiles(base.hash(), now.hash());
        finder.add(today, path -> !changed.contains(path) && (skippedModules || !path.startsWith(repository.prefix())));
        noteOn(today).ifPresent(notes);
        List<HotDirective> directives =
                HotDirective.in(repository.filesMatching(base.hash(), Directive.CLUE, Directive.EXTENSIONS));
        Map<MethodKey, MethodKey> successors = edits.currentKeys(
                directives.isEmpty()
                        ? Set.of()
                        : Set.copyOf(before.methodCosts().methods()));
        for (HotDirective directive : directives) {
            finder.addEarlier(
                    directive,
                    repository.contentOf(now.hash(), directive.directive().path()),
                    successors);
        }
        finder.warnings().forEach(notes);
        return finder.paths();
    }

    /** Whether a commit has any {@code postage:hot} directive. */
    static boolean anyDirectiveIn(WorkingCopy repository, Commit commit) throws LaunchException, InterruptedException {
        return !HotDirective.in(repository.filesMatching(commit.hash(), Directive.CLUE, Directive.EXTENSIONS))
                .isEmpty();
    }

    /** The warnings about a commit's directives, for a comparison without ordinary tests. */
    static Optional<String> noteWithoutTests(WorkingCopy repository, Commit now)
            throws LaunchException, InterruptedException {
        Directives directives = directivesAt(repository, now);
        directives
                .open(Directive.Kind.HOT)
                .forEach(directive -> directives.reject(
                        directive, "Hot methods are checked in ordinary tests, but none were compared. Add --tests."));
        return noteOn(directives);
    }

    /** Joins the warnings into one note, because a report has room for only a few notes. */
    private static Optional<String> noteOn(Directives directives) {
        return directives.warnings().stream().reduce((first, second) -> first + " " + second);
    }

    /**
     * Reads a commit's directives. A comparison gives advice only on changed lines, so an unused {@code postage:ignore}
     * may still be needed, and causes no warning.
     */
    private static Directives directivesAt(WorkingCopy repository, Commit commit)
            throws LaunchException, InterruptedException {
        Directives directives =
                new Directives(repository.filesMatching(commit.hash(), Directive.CLUE, Directive.EXTENSIONS));
        directives.acceptWellPlacedSilencers();
        return directives;
    }
}
