package dev.postage.report.compare;

import dev.postage.report.code.changes.BuiltCode;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.SourceFiles;
import dev.postage.report.code.loops.ItemCalls;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.methods.QueryComparison;
import dev.postage.report.compare.methods.QueryComparison.Code;
import dev.postage.report.compare.sides.TestFindings;
import dev.postage.report.compare.suites.CountedSuites;
import dev.postage.report.compare.suites.SavedSuites;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.WasteSearch;
import dev.postage.report.result.Note;
import dev.postage.report.result.QueryFinding;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Has a {@link QueryComparison} judge how two commits read their data. */
record ReadComparison(Checkout checkout, Commit base, Commit now, CommitOptions options) {
    /** Adds what the class files and the tests show. */
    TestFindings addTo(TestFindings found, CountedSuites suites, SavedSuites before, Edits edits)
            throws LaunchException, IOException, InterruptedException {
        QueryComparison comparison = new QueryComparison(
                suites.reads().paths(),
                suites.suites().values().stream()
                        .flatMap(suite -> suite.tests().stream())
                        .toList(),
                codeOf(now, suites.classes()),
                edits,
                before.classes().itemReads());
        List<QueryFinding> queries = unsilenced(comparison.find(
                found.merged().suites(),
                () -> codeOf(base, checkout.mainCode(base)),
                options.checks().strict()));
        Note incomplete = Note.warning("NOT CHECKED: the tests read on more call paths than Postage records,"
                + " so it may have missed a read for each item.");
        return found.with(queries).between(List.of(), suites.reads().complete() ? List.of() : List.of(incomplete));
    }

    /**
     * What the class files alone show if nothing could be measured, as when the tests need Docker.
     *
     * @param reason why that is
     */
    Optional<TestFindings> inPlaceOfTests(LaunchException reason)
            throws LaunchException, IOException, InterruptedException {
        boolean applies =
                !Thread.currentThread().isInterrupted() && options.shard().isEmpty() && checkout.isCompiled(now);
        List<QueryFinding> found = applies ? withoutTests() : List.of();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Note note = Note.warning(
                "Only the loops were checked, by their code. The rest was NOT CHECKED: " + reason.getMessage());
        return Optional.of(TestFindings.NONE.with(found).between(List.of(), List.of(note)));
    }

    private List<QueryFinding> withoutTests() throws LaunchException, IOException, InterruptedException {
        Map<String, List<CompiledClass>> later = checkout.mainCode(now);
        Code code = codeOf(now, later);
        if (!ItemCalls.mayUseData(code.classes(), code.mappings())) {
            return List.of();
        }
        Map<String, List<CompiledClass>> earlier = checkout.mainCode(base);
        // a module that did not compile would make all its loops look new
        if (!checkout.isCompiled(base)) {
            return List.of();
        }
        Edits edits = BuiltCode.of(earlier).editsIn(later);
        return unsilenced(new QueryComparison(List.of(), List.of(), code, edits, List.of())
                .find(List.of(), () -> codeOf(base, earlier), options.checks().strict()));
    }

    private Code codeOf(Commit commit, Map<String, List<CompiledClass>> classes)
            throws LaunchException, IOException, InterruptedException {
        return new Code(MainCode.of(classes), checkout.mappings(commit));
    }

    private List<QueryFinding> unsilenced(List<QueryFinding> found)
            throws LaunchException, IOException, InterruptedException {
        if (found.isEmpty()) {
            return found;
        }
        SourceFiles sources = new SourceFiles(checkout.modules(now).getFirst().folder(), Map.of());
        WasteSearch search = new WasteSearch(new ClassFiles(List.of()), sources);
        return found.stream()
                .filter(each -> !search.isMarked(each.waste())
                        && options.checks().noAdvice().stream().noneMatch(each.waste()::isAt))
                .toList();
    }
}
