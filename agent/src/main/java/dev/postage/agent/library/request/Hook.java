package dev.postage.agent.library.request;

import dev.postage.agent.library.ClassPattern;
import dev.postage.agent.library.ExpectedMethod;
import dev.postage.agent.library.LibraryCheck;
import java.util.List;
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
        /**
         * The method's receiver becomes a callback of the current request: on entry, or at the end of a constructor.
         */
        CREATES_CALLBACK,
        /**
         * Like the previous constant, but only until the request finishes. This is cheaper, and suits objects that may
         * later serve other requests.
         */
        CREATES_CALLBACK_UNTIL_FINISHED,
        /** The method works for the request that owns its receiver, if any. */
        RUNS_CALLBACK,
        /** The method's thread serves everyone, even if a request has started it. */
        EVENT_LOOP
    }

    final String method;
    private final String parameters;
    private final Role role;
    private final ClassPattern owner;
    private boolean required;
    private boolean watched;
    private volatile boolean found;

    /** A hook with the role {@link Role#CALL}. */
    Hook(String owner, String method) {
        this(owner, method, Role.CALL);
    }

    /**
     * The class, and the types in the descriptor, also match their {@linkplain ClassPattern#withCopies relocated copies}.
     *
     * @param owner the internal name of the declaring class, with an optional {@code *} at either end
     * @param method its name, optionally followed by the beginning of its descriptor
     */
    Hook(String owner, String method, Role role) {
        int descriptor = method.indexOf('(') < 0 ? method.length() : method.indexOf('(');
        this.owner = new ClassPattern(owner).withCopies();
        this.method = method.substring(0, descriptor);
        this.parameters = method.substring(descriptor);
        this.role = role;
    }

    /** Warns the user if the class is loaded and has no matching method. If versions differ in the class or method, use a {@link Witness}. */
    final Hook required() {
        required = true;
        return watched();
    }

    /** Makes each of these hooks {@linkplain #required required}, except those for all classes of a package. */
    static List<Hook> allRequired(Hook... hooks) {
        for (Hook hook : hooks) {
            if (!hook.owner.namesSeveralClasses()) {
                hook.required();
            }
        }
        return List.of(hooks);
    }

    /** Notes whether a loaded class has the method. */
    final Hook watched() {
        watched = true;
        return this;
    }

    /** Whether a class with the method has been loaded. Known only for a {@linkplain #watched watched} hook. */
    final boolean isFound() {
        return found;
    }

    /** Lets the check look for the method, if that is wanted. */
    final void register(String framework, LibraryCheck check) {
        if (watched) {
            check.expect(new Expected(framework));
        }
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
        return name.equals(method)
                && (access & Opcodes.ACC_BRIDGE) == 0
                && (descriptor.startsWith(parameters) || hasRelocatedParameters(descriptor));
    }

    private boolean hasRelocatedParameters(String descriptor) {
        int actual = 0;
        for (int wanted = 0; wanted < parameters.length(); wanted++, actual++) {
            if (actual == descriptor.length() || descriptor.charAt(actual) != parameters.charAt(wanted)) {
                return false;
            }
            int endOfType = parameters.charAt(wanted) == 'L' ? parameters.indexOf(';', wanted) : -1;
            if (endOfType > 0) {
                ClassPattern type = new ClassPattern(parameters.substring(wanted + 1, endOfType)).withCopies();
                int endOfActual = descriptor.indexOf(';', actual);
                if (!type.matches(descriptor.substring(actual + 1, endOfActual))) {
                    return false;
                }
                wanted = endOfType;
                actual = endOfActual;
            }
        }
        return true;
    }

    /** Runs before the method's first instruction. */
    public void enter(Call call) {}

    /** Runs when the method returns or throws, while the thread still works for the request that {@link #enter} chose. */
    public void exit(Call call) {}

    /** The class and method, as a warning names them. */
    @Override
    public final String toString() {
        return owner.toString().replace('/', '.') + "." + method;
    }

    private final class Expected implements ExpectedMethod {
        private final String framework;

        Expected(String framework) {
            this.framework = framework;
        }

        @Override
        public boolean isExpectedIn(String className) {
            return owner.matches(className);
        }

        @Override
        public boolean matches(int access, String name, String descriptor) {
            return Hook.this.matches(access, name, descriptor, Set.of());
        }

        @Override
        public void inspected(String className, boolean declared, LibraryCheck check) {
            if (declared) {
                found = true;
            } else if (required) {
                String wanted = parameters.isEmpty() ? method : method.concat(" with the expected parameters");
                check.missing(framework, className, wanted, "its requests may be missing, misnamed or incomplete");
            }
        }
    }
}
