package dev.postage.agent.library.request;

import dev.postage.agent.library.ClassPattern;
import java.util.Set;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * A method of a framework that the agent watches. {@link #enter} and {@link #exit} are not counted. If they throw, the user is warned that
 * this version of the framework is not supported, and the program carries on.
 */
public class Hook {

    /** What happens in the method. */
    public enum Role {
        /** {@link #enter} and {@link #exit} are called. */
        CALL,
        /** They are called for each polled message that the method takes in hand, with the message as the first argument. */
        MESSAGES,
        /** Its receiver becomes a callback of the current request: on entry, or at the end of a constructor. */
        CREATES_CALLBACK,
        /** The same, but only until the request finishes. This is cheaper, and suits objects that may go on to serve other requests. */
        CREATES_CALLBACK_UNTIL_FINISHED,
        /** It works for the request that owns its receiver, if any. */
        RUNS_CALLBACK,
        /** Its thread serves everyone, even if a request has started it. */
        EVENT_LOOP
    }

    final ClassPattern owner;
    final String method;
    private final String parameters;
    private final Role role;
    private boolean required;

    /** A hook with the role {@link Role#CALL}. */
    Hook(String owner, String method) {
        this(owner, method, Role.CALL);
    }

    /**
     * @param owner the internal name of the declaring class, with an optional {@code *} at either end
     * @param method its name, optionally followed by the beginning of its descriptor
     */
    Hook(String owner, String method, Role role) {
        int descriptor = method.indexOf('(') < 0 ? method.length() : method.indexOf('(');
        this.owner = new ClassPattern(owner);
        this.method = method.substring(0, descriptor);
        this.parameters = method.substring(descriptor);
        this.role = role;
    }

    /** Warns the user if the class is loaded and has no method of this name. */
    final Hook required() {
        required = true;
        return this;
    }

    final boolean isRequired() {
        return required;
    }

    /** What happens in the method. */
    public final Role role() {
        return role;
    }

    /** The local variable that holds the callback on entry: 0 for the receiver, 1 for the first argument. */
    public int callbackVariable() {
        return 0;
    }

    /** Whether any method of the class can match. Names are internal, and the superclass may be null. */
    public boolean appliesTo(String className, String superName) {
        return owner.matches(className);
    }

    /** Whether to watch a method of such a class. Annotations are given as descriptors. */
    public boolean matches(int access, String name, String descriptor, Set<String> annotations) {
        return name.equals(method) && descriptor.startsWith(parameters) && (access & Opcodes.ACC_BRIDGE) == 0;
    }

    /** Runs before the method's first instruction. */
    public void enter(Call call) {}

    /** Runs when the method returns or throws, while the thread still works for the request that {@link #enter} chose. */
    public void exit(Call call) {}
}
