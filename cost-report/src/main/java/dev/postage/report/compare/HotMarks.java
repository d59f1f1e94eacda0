package dev.postage.report.compare;

import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.compare.suites.SavedSuites;
import dev.postage.report.cost.code.changes.Edits;
import dev.postage.report.cost.code.marks.HotMark;
import dev.postage.report.cost.code.marks.HotMethodFinder;
import dev.postage.report.cost.code.marks.HotPath;
import dev.postage.report.files.SourceSyntax;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.LimitException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the hot methods of a comparison: those that the user has named, and those marked at either commit. */
final class HotMarks {
    private final WorkingCopy repository;
    private final Commit now;
    private final HotMethodFinder finder;

    /**
     * Begins with the later commit.
     *
     * @param names such as {@code Decoder#decode}
     * @throws LimitException if one of them matches no method
     */
    HotMarks(WorkingCopy repository, Commit now, CountedSuites built, List<String> names)
            throws LaunchException, LimitException, InterruptedException {
        this.repository = repository;
        this.now = now;
        this.finder = new HotMethodFinder(
                built.classes().values().stream().flatMap(List::stream).toList());
        HotMark.in(repository.sourcesContaining(now.hash(), HotMark.TEXT)).forEach(finder::add);
        for (String name : names) {
            if (!finder.add(name) && !mayBeInSkippedModule(name, built)) {
                throw new LimitException(finder.whyUnknown(name));
            }
        }
    }

    /** The change cannot reach such a module, so it was not compiled. */
    private boolean mayBeInSkippedModule(String name, CountedSuites built)
            throws LaunchException, InterruptedException {
        List<String> parts = List.of(name.split("[.$]|(Kt)?#.*", 0));
        return !built.build().unreached().isEmpty()
                && !finder.hasClassOf(name)
                && repository.files(now.hash()).stream()
                        .filter(SourceSyntax::isSource)
                        .anyMatch(file -> parts.contains(file.replaceAll(".*/|\\.\\w+$", "")));
    }

    /** Adds the marks of the base, and warns of those that belong to no method. */
    List<HotPath> withThoseOf(Commit base, SavedSuites before, Edits edits, List<String> notes)
            throws LaunchException, InterruptedException {
        List<HotMark> marks = HotMark.in(repository.sourcesContaining(base.hash(), HotMark.TEXT));
        Map<MethodKey, MethodKey> successors = edits.currentKeys(
                marks.isEmpty() ? Set.of() : Set.copyOf(before.methodCosts().methods()));
        for (HotMark mark : marks) {
            finder.addEarlier(mark, repository.contentOf(now.hash(), mark.path()), successors);
        }
        notes.addAll(finder.warnings());
        return finder.paths();
    }
}
