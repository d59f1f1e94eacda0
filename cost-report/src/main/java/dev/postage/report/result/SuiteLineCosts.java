package dev.postage.report.result;

import dev.postage.report.cost.suite.TestedLines;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.runs.LineCost;
import java.util.List;

/**
 * What the lines of the main code cost in all tests of a suite, without one-time work.
 *
 * @param instructions the instructions of all lines together
 * @param costliest the most expensive lines and those with advice, the most expensive first
 * @param advice the work that could be avoided, the most expensive first
 * @param methods all lines of the methods that matter, the most important method first
 * @param hotMethods each with its cost in all tests, and in the one in which a call costs most
 * @param oneTime the calls and methods that are left out, because they include one-time work; the most expensive first
 */
public record SuiteLineCosts(
        @AtLeast(0) long instructions,
        List<TestedLines.Line> costliest,
        @OmittedIfEmpty List<Waste> advice,
        @OmittedIfEmpty List<MethodLines> methods,
        @OmittedIfEmpty List<HotMethod> hotMethods,
        @OmittedIfEmpty List<LineCost> oneTime) {

    public SuiteLineCosts with(List<HotMethod> hot) {
        return new SuiteLineCosts(instructions, costliest, advice, methods, hot, oneTime);
    }
}
