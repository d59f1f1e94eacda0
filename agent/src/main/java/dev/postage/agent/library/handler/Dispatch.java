package dev.postage.agent.library.handler;

import dev.postage.agent.library.ClassPrefixes;
import java.util.List;

/**
 * Distinguishes a handler inside a request from a mere callback. A handler is the outermost own code, or the own code
 * in front of it has passed the request on, as filters, decorators and listeners with an event bus do.
 *
 * @param method the name of the method that is being entered
 * @param previous that of the request's previous handler; empty if there is none
 */
public record Dispatch(WatchedCode code, String method, String previous) {

    /** After a first handler, these only run its continuations and the callbacks of its entities. */
    private static final ClassPrefixes CONTINUING = new ClassPrefixes(List.of(
            "io.netty.util",
            "io.reactivex",
            "io.smallrye.mutiny",
            "java",
            "kotlin",
            "kotlinx",
            "org.hibernate",
            "reactor.core",
            "scala"));

    /** Alternatives for the first word of a method's name. */
    private static final String HANDLING = " dispatch handle route serve service ";

    private static final String PASSING_ON = HANDLING + "deliver emit fire forward next post proceed publish ";
    private static final String FILTERING = " around decorate filter intercept ";
    private static final String ASSISTING = " configure extract init is map render supports to validate ";

    private static final List<String> ROUTERS = List.of("Bus", "Chain", "Dispatch", "Rout");

    /** Whether the method is a handler, given the frames below it, innermost first. */
    public boolean reachesHandler(List<StackTraceElement> callers) {
        int first = Callers.firstOutsideReflection(callers);
        if (first == callers.size() || isCallback(Callers.nameOf(callers.get(first)), first > 0)) {
            return false;
        }
        int own = first;
        while (own < callers.size() && !code.contains(Callers.nameOf(callers.get(own)))) {
            own++;
        }
        if (own == callers.size()) {
            return true;
        }
        return own == first
                ? first > 0 || isDelegate(callers.get(own))
                : isPassedOn(callers.get(own - 1), callers.get(first), first > 0);
    }

    private boolean isCallback(String caller, boolean reflective) {
        return Callers.isHelper(caller)
                || (!reflective && isOneOf(ASSISTING, method))
                || (!previous.isEmpty() && CONTINUING.contains(caller));
    }

    /** A decorator calls the same method as its own, but so does a controller on its service. */
    private boolean isDelegate(StackTraceElement caller) {
        boolean functional = " accept apply call execute invoke process run ".contains(spaced(method));
        boolean decorated = method.equals(previous);
        return HANDLING.contains(spaced(method))
                || (decorated && (functional || HandlerShape.isNamedLikeOne(method)))
                || (functional && (isOneOf(FILTERING, previous) || isRouter(caller)));
    }

    /** @param entry the library's method that own code has called */
    private boolean isPassedOn(StackTraceElement entry, StackTraceElement caller, boolean reflective) {
        String called = entry.getMethodName();
        if (reflective && called.equals(method) && OwnCode.isForeign(Callers.nameOf(entry))) {
            // a proxy of the method itself
            return false;
        }
        return called.equals(previous)
                || called.equals("doFilter")
                || isOneOf(PASSING_ON, called)
                || isOneOf(FILTERING, previous)
                || isRouter(entry)
                || isRouter(caller)
                || ((reflective || HandlerShape.isNamedLikeOne(method)) && Callers.mayDispatch(Callers.nameOf(caller)));
    }

    private static boolean isRouter(StackTraceElement frame) {
        for (String part : ROUTERS) {
            if (frame.getClassName().contains(part)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOneOf(String firstWords, String name) {
        int end = 0;
        while (end < name.length() && Character.isLowerCase(name.charAt(end))) {
            end++;
        }
        return firstWords.contains(spaced(name.substring(0, end)));
    }

    private static String spaced(String word) {
        return " " + word + " ";
    }
}
