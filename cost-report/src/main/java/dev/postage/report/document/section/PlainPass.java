package dev.postage.report.document.section;

import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.comparison.GainSections;
import dev.postage.report.document.text.ChangedMethodWords;
import dev.postage.report.document.text.GapWords;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.PatchCoverage;
import dev.postage.report.result.Result;
import dev.postage.report.result.RowResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Words the verdict on a pass that asks nothing of the author, by what the changed methods cost. */
record PlainPass(Result report, PatchCoverage coverage) {
    Opening verdict() {
        Optional<Text> movement = movement();
        if (movement.isPresent()) {
            return Opening.of(passed(movement.get()));
        }
        Optional<String> reason = nothingCompared();
        if (reason.isPresent()) {
            return new Opening(Text.of("Nothing compared: " + reason.get()).in(Tone.STRONG), true);
        }
        if (coverage.checked() == 0 || !checkedMethodsHaveCosts()) {
            return Opening.of(passed(Text.of(noRowGrew())));
        }
        return new Opening(passed(Text.of(noMethodGrew())), coverage.unchecked().isEmpty());
    }

    static Text passed(Text clause) {
        return Text.of("Passed: ").then(clause).in(Tone.GOOD);
    }

    private List<ChangedMethod> compared() {
        return coverage.rows().stream()
                .filter(PlainPass::hasBothCosts)
                .flatMap(row -> row.method().stream())
                .toList();
    }

    private static boolean hasBothCosts(PatchCoverage.Row row) {
        return row.cost().filter(cost -> cost.ranTwice() && !cost.moved()).isPresent();
    }

    private Optional<Text> movement() {
        List<Text> clauses = new ArrayList<>();
        List<ChangedMethod> grown = new ArrayList<>();
        for (ChangedMethod method : compared()) {
            ChangedMethod.Compared cost = method.costs().getFirst();
            boolean fallen = cost.percent() <= -PatchCoverage.NOTABLE_PERCENT && !cost.readsMoreRows();
            if (fallen && cost.gain() && clauses.isEmpty()) {
                clauses.add(name(method).then(" is " + -cost.percent() + " % cheaper"));
            } else if (!fallen && cost.hasGrown()) {
                grown.add(method);
            }
        }
        if (clauses.isEmpty()) {
            GainSections.clause(report).ifPresent(clauses::add);
        }
        if (!grown.isEmpty()) {
            clauses.add(growth(grown).then(", but within the limits"));
        } else if (report.rows().results().anyMatch(result -> result == RowResult.NOTICE)) {
            clauses.add(Text.of("some costs have grown, but within the limits"));
        }
        return clauses.isEmpty() ? Optional.empty() : Optional.of(Text.join("; ", clauses));
    }

    private static Text growth(List<ChangedMethod> grown) {
        int others = grown.size() - 1;
        return name(grown.getFirst())
                .then(" costs " + new ChangedMethodWords(grown.getFirst()).growth())
                .then(others == 0 ? "" : ", and " + PlainText.counted(others, "other method") + " grew too");
    }

    private static Text name(ChangedMethod method) {
        return Text.code(new ChangedMethodWords(method).withoutPlace());
    }

    /** Changed libraries and scenarios are compared even if no changed method is. */
    private Optional<String> nothingCompared() {
        boolean onlyMethods = report.measured().isEmpty()
                && report.differences()
                        .filter(differences -> differences.jars().isEmpty())
                        .isPresent();
        boolean ranTwice = coverage.rows().stream()
                .anyMatch(row ->
                        row.cost().flatMap(ChangedMethod.Compared::uncompared).isPresent());
        if (!onlyMethods || coverage.checked() > 0 || !compared().isEmpty() || ranTwice) {
            return Optional.empty();
        }
        if (coverage.rows().isEmpty()) {
            return report.rows().results().anyMatch(result -> result == RowResult.PASS)
                    ? Optional.empty()
                    : Optional.of("no method has changed, and " + NotCheckedNotes.noTestChecked(report));
        }
        return Optional.of(GapWords.reasons(coverage));
    }

    private boolean checkedMethodsHaveCosts() {
        return coverage.rows().stream().allMatch(row -> row.gap().isPresent() || hasBothCosts(row));
    }

    private String noRowGrew() {
        if (!ReportSections.comparesCommits(report) || !report.measured().isEmpty()) {
            return "no limit is broken";
        }
        String tests = report.rows().results().allMatch(RowResult::isCompared) ? "no test" : "no compared test";
        return tests + " has become too expensive";
    }

    private String noMethodGrew() {
        String methods =
                GapWords.methods(coverage.checked(), coverage.unchecked().isEmpty() ? "changed" : "checked");
        return switch (coverage.checked()) {
            case 1 -> "the " + methods + " costs no more than before";
            case 2 -> "neither of the " + methods + " costs more";
            default -> "none of the " + methods + " costs more";
        };
    }
}
