package dev.postage.agent.library.handler;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The classes in which handlers are looked for inside requests: the own code, or if that is unknown, as in a test
 * runner, the project's main classes. Thread-safe.
 */
public final class WatchedCode {

    private final boolean enabled;
    private final Optional<OwnCode> own;
    private final Map<String, Boolean> ofProject = new ConcurrentHashMap<>();

    /** @param enabled false to watch nothing */
    public WatchedCode(boolean enabled, Optional<OwnCode> own) {
        this.enabled = enabled;
        this.own = own;
    }

    /** Records the internal name of one of the project's main classes, before it is instrumented. */
    public void addFromProject(String className) {
        if (enabled && own.isEmpty() && !OwnCode.isForeign(className)) {
            ofProject.put(className, true);
        }
    }

    /** Whether the class with this internal name is watched. */
    public boolean contains(String className) {
        return enabled
                && (own.isPresent()
                        ? own.get().contains(className)
                        : ofProject.containsKey(HandlerNames.withoutLambda(className)));
    }
}
