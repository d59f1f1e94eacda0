package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.document.ChangedCode;
import dev.postage.report.document.ChangedMethod;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts a {@link ChangedMethod} into words. The results must be escaped before they are printed. */
public record ChangedMethodWords(ChangedMethod method) {
    /**
     * As in a stack trace, but without the package. A static initialiser has no cost here, but the lambdas in it do.
     */
    public String name() {
        return withoutPackage(CauseFormatter.name(method.code())).replace(".<clinit>", ".lambda$static");
    }

    /** For a sentence: {@code Tariff.fee}. A method of an anonymous class is only known by its place. */
    public String withoutPlace() {
        return SourceNames.isAnonymous(method.code().className()) ? name() : name().replaceFirst("\\(.*", "");
    }

    /** Follows the word "costs" for a method that has grown: {@code 47 % more} or {@code 6.7 times as much}. */
    public String growth() {
        ChangedMethod.Compared cost = method.costs().get(0);
        return cost.percent() >= 100
                ? change(cost) + " as much"
                : cost.percent() > 0 ? cost.percent() + " % more" : "more";
    }

    /** Tells overloads apart: {@code Tariff.fee(String, int):42}. */
    public String withParameters() {
        ChangedCode code = method.code();
        if (SourceNames.isAnonymous(code.className())) {
            return name();
        }
        MethodKey key = new MethodKey(
                code.className(), code.method().orElse(""), code.descriptor().orElse(""));
        return withoutPackage(MethodNames.of(key))
                + code.line().map(line -> ":" + line).orElse("");
    }

    private String withoutPackage(String name) {
        String className = method.code().className();
        return name.startsWith(className) ? name.substring(className.lastIndexOf('.') + 1) : name;
    }

    /** The change of its total instructions, such as {@code 6.7 times} or {@code -23 %}. */
    public String change(ChangedMethod.Compared cost) {
        if (!cost.ranTwice()) {
            return cost.before().isEmpty()
                            && (!method.wasAdded() || cost.uncompared().isPresent())
                    ? "not compared"
                    : cost.after().calls() == 0 ? "unused" : "new";
        }
        long percent = cost.percent();
        if (percent >= 100) {
            return Numbers.fixed(BigDecimal.valueOf(100 + percent, 2), percent < 900 ? 1 : 0, RoundingMode.HALF_UP)
                    + " times";
        }
        boolean same =
                cost.before().orElseThrow().instructions() == cost.after().instructions();
        return same ? "same" : (percent == 0 ? "~" : percent > 0 ? "+" : "") + percent + " %";
    }

    /** A number on both sides, such as {@code 3 -> 33}; only once if it is the same, or if one side made no call. */
    public static String bothSides(ChangedMethod.Compared cost, Function<ChangedMethod.Totals, String> number) {
        // a fall may only mean that a large test is gone
        Optional<ChangedMethod.Totals> earlier = cost.before()
                .or(() -> cost.uncompared()
                        .filter(old -> old.instructions() / Math.max(1, old.calls())
                                <= cost.after().instructions()
                                        / Math.max(1, cost.after().calls())));
        return Stream.concat(earlier.stream(), Stream.of(cost.after()))
                .filter(side -> side.calls() > 0)
                .map(number)
                .distinct()
                .collect(Collectors.joining(" -> "));
    }

    /** Decimals only matter in small numbers. */
    public static String perCall(long total, long calls) {
        BigDecimal mean = Numbers.value(new Amount(total, Math.max(1, calls)));
        return total >= 10 * calls ? Numbers.fixed(mean, 0, RoundingMode.HALF_UP) : Numbers.brief(mean);
    }

    /** What follows its name if it has doubled, starting with a space. */
    public Optional<String> doubling() {
        if (method.takesNewLock()) {
            return Optional.of(
                    " now takes a shared lock on each call, so threads that call it may wait for each other.");
        }
        return method.doubled()
                .flatMap(metric -> method.costs().stream()
                        .findFirst()
                        .map(cost -> " has at least doubled its " + MetricWords.name(metric) + " in "
                                + (cost.in().equals(MethodWorkload.TESTS) ? "the tests" : cost.in()) + "."
                                + action(cost)));
    }

    /** Advice on the line says more. */
    private String action(ChangedMethod.Compared cost) {
        return method.lines().stream()
                .filter(line -> line.changed()
                        && line.runs() > 0
                        && method.code().line().equals(Optional.of(line.line())))
                .filter(line -> method.advice().stream().noneMatch(advice -> advice.line() == line.line()))
                .map(line -> " That line " + line.description()
                        + (line.runs() >= 2 * cost.after().calls()
                                ? ", " + perCall(line.runs(), cost.after().calls()) + " times per call."
                                : "."))
                .findFirst()
                .orElse("");
    }
}
