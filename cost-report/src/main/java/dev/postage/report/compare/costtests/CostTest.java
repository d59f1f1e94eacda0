package dev.postage.report.compare.costtests;

import dev.postage.report.compare.builds.BuildResult.Outcome;
import java.util.List;

/**
 * A test method with {@code @MessageCost}, together with its overloads.
 *
 * @param nesting binary names: the class that a build is told to run, then the nested classes down to the test's own
 * @param method its name in the class file
 * @param siblings the names of all methods of its class
 */
record CostTest(List<String> nesting, String method, List<String> siblings) {

    String outermostClass() {
        return nesting.getFirst();
    }

    String name() {
        return className() + "#" + sourceName(method);
    }

    private String className() {
        return nesting.getLast();
    }

    /** Whether a scenario is one of its invocations. */
    boolean measures(String scenario) {
        int hash = scenario.indexOf('#');
        return hash > 0 && isOwnClass(scenario.substring(0, hash)) && names(scenario.substring(hash + 1), method);
    }

    /** Whether a build's result is for one of its invocations. */
    boolean ran(Outcome outcome) {
        return isOwnClass(outcome.className()) && names(outcome.name(), method);
    }

    /** Whether a build's result is for its class or an enclosing one as a whole, as after a failed {@code @BeforeAll}. */
    boolean isContainedIn(Outcome outcome) {
        if (isOwnClass(outcome.className())) {
            return siblings.stream().noneMatch(sibling -> names(outcome.name(), sibling));
        }
        return nesting.contains(outcome.className())
                && List.of("", "initializationError", outcome.className()).contains(outcome.name());
    }

    /**
     * Whether a name is that of this test's class. An inherited nested class is named after the class that declares it
     * or after the one that inherits it.
     */
    private boolean isOwnClass(String name) {
        StringBuilder inherited = new StringBuilder(outermostClass());
        nesting.stream().skip(1).forEach(nested -> inherited.append(nested, nested.lastIndexOf('$'), nested.length()));
        return name.equals(className()) || name.contentEquals(inherited);
    }

    /** Whether a text names a method. Parameter types or the label of an invocation may follow the name. */
    private static boolean names(String text, String method) {
        return List.of(method, sourceName(method)).stream()
                .anyMatch(name ->
                        text.startsWith(name) && text.substring(name.length()).matches("(?s)( ?[(\\[{].*)?"));
    }

    /** Kotlin appends the module's name to an internal function. */
    private static String sourceName(String method) {
        return method.replaceFirst("(?<=.)\\$\\w+$", "");
    }
}
