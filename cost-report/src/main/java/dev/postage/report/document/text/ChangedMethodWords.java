package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.result.ChangedCode;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts a {@link ChangedMethod} into words. The results must be escaped before they are printed. */
public record ChangedMethodWords(ChangedMethod method) {
    /**
     * The method's name as in a stack trace, but without the package. A static initialiser has no cost here, but the
     * lambdas in it do.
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
        ChangedMethod.Compared cost = method.costs().getFirst();
        if (cost.percent() >= 100) {
            return change(cost) + " as much";
        }
        return cost.percent() > 0 ? cost.percent() + " % more" : "more";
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
            if (cost.before().isEmpty()
                    && (!method.wasAdded() || cost.uncompared().isPresent())) {
                return "not compared";
            }
            return cost.after().calls() == 0 ? "unused" : "new";
        }
        long percent = cost.percent();
        if (percent >= 100) {
            return Numbers.fixed(BigDecimal.valueOf(100 + percent, 2), percent < 900 ? 1 : 0) + " times";
        }
        if (isSame(cost)) {
            return "same";
        }
        return percent == 0 ? "~0 %" : String.format(Locale.ROOT, "%+d %%", percent);
    }

    /** Whether both sides called it, and ran the same number of instructions in it. */
    public static boolean isSame(ChangedMethod.Compared cost) {
        return cost.ranTwice()
                && cost.percent() < 100
                && cost.before().orElseThrow().instructions() == cost.after().instructions();
    }

    /** A number on both sides, such as {@code 3 -> 33}; only once if it is the same, or if one side made no call. */
    public static String bothSides(ChangedMethod.Compared cost, Function<ChangedMethod.Totals, String> number) {
        return sides(cost).map(number).distinct().collect(Collectors.joining(" -> "));
    }

    /** The sides whose numbers are shown. */
    public static Stream<ChangedMethod.Totals> sides(ChangedMethod.Compared cost) {
        // a fall may only mean that a large test is gone
        Optional<ChangedMethod.Totals> uncompared =
                cost.uncompared().filter(old -> instructionsPerCall(old) <= instructionsPerCall(cost.after()));
        return Stream.concat(cost.before().or(() -> uncompared).stream(), Stream.of(cost.after()))
                .filter(side -> side.calls() > 0);
    }

    private static long instructionsPerCall(ChangedMethod.Totals side) {
        return side.instructions() / Math.max(1, side.calls());
    }

    /** Decimals only matter in small numbers. */
    public static String perCall(long total, long calls) {
        BigDecimal mean = Numbers.value(new Amount(total, Math.max(1, calls)));
        return total >= 10 * calls ? Numbers.fixed(mean, 0) : Numbers.brief(mean);
    }

    /** What follows its name if it has doubled, starting with a space. */
    public Optional<String> doubling() {
        if (method.becameUncompiled()) {
            return Optional.of(" is now too long to be compiled. " + CompiledNotes.UNCOMPILED);
        }
        if (method.takesNewLock()) {
            return Optional.of(
                    " now takes a shared lock on each call, so threads that call it may wait for each other.");
        }
        if (method.doubled().isEmpty() || method.costs().isEmpty()) {
            return Optional.empty();
        }
        ChangedMethod.Compared cost = method.costs().getFirst();
        String metric = MetricWords.name(method.doubled().get());
        String where = cost.in().equals(MethodWorkload.TESTS) ? "the tests" : cost.in();
        return Optional.of(" has at least doubled its " + metric + " in " + where + "." + action(cost));
    }

    /** Advice on the line says more. */
    private String action(ChangedMethod.Compared cost) {
        long calls = cost.after().calls();
        for (ChangedMethod.Line line : method.lines()) {
            boolean blamed =
                    line.changed() && line.runs() > 0 && method.code().line().equals(Optional.of(line.line()));
            if (blamed && method.advice().stream().noneMatch(advice -> advice.line() == line.line())) {
                String often = line.runs() >= 2 * calls ? ", " + perCall(line.runs(), calls) + " times per call" : "";
                return " That line " + line.description() + often + ".";
            }
        }
        return "";
    }
}
