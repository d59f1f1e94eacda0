package dev.postage.agent.library.request;

import java.util.Arrays;

/**
 * Reports hooks that have found no method, as happens when a version has renamed their class. It watches a method that is unlikely to
 * change, and that cannot end before their classes are loaded. A program that merely bundles the library never runs it, and gets no warning.
 */
final class Witness extends Hook {

    private Hook[][] needed = {};

    Witness(String owner, String method) {
        super(owner, method);
    }

    /** At least one of these must have found its method. The warning names the first, which should be that of the newest version. */
    Witness needs(Hook... alternatives) {
        for (Hook hook : alternatives) {
            hook.watched();
        }
        needed = Arrays.copyOf(needed, needed.length + 1);
        needed[needed.length - 1] = alternatives;
        return this;
    }

    @Override
    public void exit(Call call) {
        for (Hook[] alternatives : needed) {
            if (!call.threw() && !anyFound(alternatives)) {
                throw new IllegalStateException("it has no method " + alternatives[0] + " that fits");
            }
        }
    }

    private static boolean anyFound(Hook[] alternatives) {
        for (Hook hook : alternatives) {
            if (hook.isFound()) {
                return true;
            }
        }
        return false;
    }
}
