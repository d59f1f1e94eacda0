package dev.postage.report.document.section;

import dev.postage.report.document.Account;
import dev.postage.report.document.ChangedMethod;
import dev.postage.report.document.PatchCoverage;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.ChangedMethodWords;
import dev.postage.report.document.text.GapWords;
import dev.postage.report.document.text.PlainText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Words the verdict on a pass that asks nothing of the author, by what the changed methods cost. */
record PlainPass(ReportDocument report, PatchCoverage coverage) {
    Text verdict() {
        return movement()
                .map(PlainPass::passed)
                .or(() -> nothingCompared()
                        .map(why -> Text.of("Nothing compared: " + why).in(Tone.STRONG)))
                .orElseGet(() -> passed(Text.of(noGrowth())));
    }

    static Text passed(Text clause) {
        return Text.of("Passed: ").then(clause).in(Tone.GOOD);
    }

    private List<ChangedMethod> compared() {
        return coverage.rows().stream()
                .filter(row -> row.cost()
                        .filter(cost -> cost.ranTwice() && !cost.moved())
                        .isPresent())
                .flatMap(row -> row.method().stream())
                .toList();
    }

    private Optional<Text> movement() {
        List<ChangedMethod> compared = compared();
        Optional<Text> gain = compared.stream()
                .filter(method ->
                        method.costs().get(0).gain() && hasFallen(method.costs().get(0)))
                .findFirst()
                .map(method -> name(method).then(" is " + -method.costs().get(0).percent() + " % cheaper"));
        Optional<Text> growth = growth(compared.stream()
                        .filter(method -> method.costs().get(0).hasGrown()
                                && !hasFallen(method.costs().get(0)))
                        .toList())
                .or(this::notice)
                .map(clause -> clause.then(", but within the limits"));
        return Stream.concat(gain.stream(), growth.stream())
                .reduce((one, other) -> one.then("; ").then(other));
    }

    private static boolean hasFallen(ChangedMethod.Compared cost) {
        return cost.percent() <= -PatchCoverage.NOTABLE_PERCENT && !cost.readsMoreRows();
    }

    private static Optional<Text> growth(List<ChangedMethod> grown) {
        return grown.stream().findFirst().map(method -> {
            String others = grown.size() == 1
                    ? ""
                    : ", and " + PlainText.counted(grown.size() - 1, "other method") + " grew too";
            return name(method).then(" costs " + new ChangedMethodWords(method).growth() + others);
        });
    }

    private Optional<Text> notice() {
        boolean grown = new Account(report).results().anyMatch(result -> result == Account.Result.NOTICE);
        return grown ? Optional.of(Text.of("some costs have grown")) : Optional.empty();
    }

    private static Text name(ChangedMethod method) {
        return Text.code(new ChangedMethodWords(method).withoutPlace());
    }

    /** Changed libraries and scenarios are compared even if no changed method is. */
    private Optional<String> nothingCompared() {
        boolean onlyMethods = report.measured().isEmpty()
                && report.upgrade().filter(upgrade -> upgrade.jars().isEmpty()).isPresent();
        boolean ranTwice = coverage.rows().stream()
                .anyMatch(row ->
                        row.cost().flatMap(ChangedMethod.Compared::uncompared).isPresent());
        if (!onlyMethods || coverage.checked() > 0 || !compared().isEmpty() || ranTwice) {
            return Optional.empty();
        }
        if (coverage.rows().isEmpty()) {
            return new Account(report).results().anyMatch(result -> result == Account.Result.PASS)
                    ? Optional.empty()
                    : Optional.of("no method has changed, and " + AccountNotes.noTestChecked(report));
        }
        return Optional.of(GapWords.reasons(coverage));
    }

    private String noGrowth() {
        boolean hasCosts = coverage.rows().stream()
                .filter(row -> row.gap().isEmpty())
                .allMatch(row -> row.cost()
                        .filter(cost -> cost.ranTwice() && !cost.moved())
                        .isPresent());
        if (coverage.checked() == 0 || !hasCosts) {
            return ReportSections.comparesCommits(report) && report.measured().isEmpty()
                    ? (new Account(report).results().allMatch(Account.Result::isCompared)
                                    ? "no test"
                                    : "no compared test")
                            + " has become too expensive"
                    : "no limit is broken";
        }
        String methods =
                GapWords.methods(coverage.checked(), coverage.unchecked().isEmpty() ? "changed" : "checked");
        return coverage.checked() == 1
                ? "the " + methods + " costs no more than before"
                : (coverage.checked() == 2 ? "neither" : "none") + " of the " + methods + " costs more";
    }
}
