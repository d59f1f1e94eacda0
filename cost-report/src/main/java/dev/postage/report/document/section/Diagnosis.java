package dev.postage.report.document.section;

import dev.postage.report.document.Measured;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** What follows the headline of a failure: the causes that the numbers alone would not show, and the lines to blame. */
final class Diagnosis {
    /** The most specific come first. Only the first sentence precedes the lines. */
    private static final List<Function<Measured, List<Text>>> CAUSES = List.of(
            LeakHolders::of,
            HiddenCosts::leakedClasses,
            PeerSections::diagnosis,
            StatementChanges::first,
            ThreadGrowth::of);

    private Diagnosis() {}

    static Content of(Measured measured) {
        boolean lockLeads = SharedLocks.lead(measured);
        List<Text> causes = new ArrayList<>(SizeDiagnosis.sentences(measured));
        CAUSES.forEach(cause -> causes.addAll(cause.apply(measured)));
        causes.addAll(lockLeads ? SharedLocks.of(measured) : List.of());
        Blame blame = Blame.of(measured);
        // the sentence on a class names the line that does the work, which may lie far below the one that changed
        int leading = blame.hasPaths() && !SizeDiagnosis.sentences(measured).isEmpty() ? 0 : 1;
        return paragraphs(causes.stream().limit(leading).toList())
                .add(SizeDiagnosis.explainsAll(measured) && !blame.hasPaths() ? new Content() : blame.opening())
                .add(paragraphs(causes.stream().distinct().skip(leading).toList()))
                .add(Blame.atStartup(measured))
                .add(SizeDiagnosis.outlook(measured));
    }

    /** The lesser costs that come with the leading one. They follow the numbers. */
    static Content sideEffects(Measured measured) {
        return paragraphs(HiddenCosts.of(measured))
                .add(paragraphs(SharedLocks.lead(measured) ? List.of() : SharedLocks.of(measured)));
    }

    private static Content paragraphs(List<Text> sentences) {
        Content content = new Content();
        sentences.forEach(text -> content.add(new Block.Paragraph(text)));
        return content;
    }
}
