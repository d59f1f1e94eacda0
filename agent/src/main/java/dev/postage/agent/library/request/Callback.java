package dev.postage.agent.library.request;

import java.util.Set;

/** A hook that gives an object to the current request, or works for the request that owns one. It needs no code of its own. */
class Callback extends Hook {

    private final Hook[] methods;
    private int variable;

    /** Classes and methods are written as for any {@link Hook}. */
    Callback(String owner, Role role, String... names) {
        super(owner, names[0], role);
        methods = new Hook[names.length];
        for (int i = 0; i < names.length; i++) {
            methods[i] = new Hook(owner, names[i], role);
        }
    }

    /** Instances belong to the request that constructs them. */
    static Callback created(String owner) {
        return boundIn(owner, "<init>");
    }

    /** The receiver belongs to the last request that has called one of these methods. */
    static Callback boundIn(String owner, String... methods) {
        return new Callback(owner, Role.CREATES_CALLBACK, methods);
    }

    /** Declares methods that work for the request that owns their receiver. */
    static Callback runs(String owner, String... methods) {
        return new Callback(owner, Role.RUNS_CALLBACK, methods);
    }

    /** Uses an argument in place of the receiver. Overloads that have no object in its local variable are left alone. */
    final Callback forArgument(int index) {
        variable = index + 1;
        return this;
    }

    @Override
    public final int callbackVariable() {
        return variable;
    }

    @Override
    public boolean matches(int access, String name, String descriptor, Set<String> annotations) {
        for (Hook candidate : methods) {
            if (candidate.matches(access, name, descriptor, annotations)) {
                return true;
            }
        }
        return false;
    }
}
