package dev.postage.report.render.html;

import dev.postage.report.document.Certainty;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.ExactnessFormatter;
import java.util.List;

/** The words for how much is known of numbers being the same every time. */
final class ProofWords {
    private ProofWords() {}

    /** What the words stand for in this report, a sentence each. */
    static List<String> meanings(ReportDocument report) {
        return report.measured().stream()
                .map(measured -> meaning(report, measured))
                .distinct()
                .toList();
    }

    private static String meaning(ReportDocument report, Measured measured) {
        Certainty.Proof proof = measured.certainty().proof();
        return switch (ExactnessFormatter.word(measured)) {
            case "exact" -> "exact: the same in " + ExactnessFormatter.compared(proof) + ", method by method.";
            case "one JVM" -> ExactnessFormatter.oneJvm(proof);
            case "proved" ->
                "proved: the same each time every run was repeated, and later messages cost what earlier ones cost,"
                        + " method by method.";
            case "not linear" ->
                "not linear: the same each time, but later messages cost something else than earlier ones.";
            case "once" -> "once: measured once, so that nothing shows whether the numbers are the same every time.";
            default ->
                ExactnessFormatter.varies(report).orElseThrow() + " Compared: " + ExactnessFormatter.compared(proof)
                        + "; a number that varies is that of the measurement in the middle.";
        };
    }
}
