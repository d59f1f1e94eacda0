package dev.postage.agent.probe.vm;

import dev.postage.agent.boot.PostageNatives;
import dev.postage.agent.instrument.classfile.DeclaredMethods;
import dev.postage.agent.instrument.classfile.DeclaredMethods.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.bytebuddy.jar.asm.ClassReader;

/**
 * Registers the native methods of each loaded class for the checks at call sites, and notices those whose calls the
 * checks would miss. Thread-safe.
 */
final class LoadedNatives {
    /** The only public class of the JDK, apart from {@code Object}, whose natives a program is likely to override. */
    private static final String RANDOM_ACCESS_FILE = "java/io/RandomAccessFile";

    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    /** The static natives that each class declares or inherits, and passes on to its subclasses. */
    private final Map<String, List<Method>> inheritable = new HashMap<>();

    /**
     * The direct subclasses of each class, with the signatures of their static methods. The agent sees a class before its
     * superclass, so natives may have to be passed on later.
     */
    private final Map<String, Map<String, int[]>> subclasses = new HashMap<>();

    /** The alphabetically first method whose calls may be missed, so that every run names the same; or empty. */
    private String uncountable = "";

    /** The 64-bit hash by which call sites refer to a method. */
    static long key(String owner, String name, String descriptor) {
        long hash = FNV_BASIS;
        for (char c : (owner + '.' + name + descriptor).toCharArray()) {
            hash = (hash ^ c) * FNV_PRIME;
        }
        return hash ^ hash >>> 32;
    }

    static String item(String owner, String name) {
        return owner.replace('/', '.') + '#' + name;
    }

    void inspect(String className, ClassReader reader) {
        DeclaredMethods methods = new DeclaredMethods(reader);
        List<Method> natives = methods.natives();
        if (!natives.isEmpty() && !JdkNatives.isPolymorphic(className)) {
            declared(className, natives);
        }
        String superName = reader.getSuperName();
        if (superName != null && !superName.equals(JdkNatives.OBJECT)) {
            extended(className, superName, methods.staticSignatures());
        }
    }

    private synchronized void declared(String className, List<Method> natives) {
        String owner = JdkNatives.canonical(className);
        for (Method method : natives) {
            if (method.isStatic() && !method.isPrivate()) {
                passOn(className, method);
            }
            PostageNatives.register(key(owner, method.name(), method.descriptor()));
            if (!isCountable(owner, method)) {
                missed(item(className, method.name()));
            }
        }
    }

    /**
     * Whether the calls of a native method can be counted. A private method can only be called within its nest, where
     * the calls are always checked.
     */
    private static boolean isCountable(String owner, Method method) {
        return method.isPrivate()
                || JdkNatives.isAlwaysNative(owner, method.name(), method.descriptor())
                || JdkNatives.isSuspect(owner, method.name(), method.isStatic());
    }

    /** @param statics the signatures of the subclass's static methods, which hide inherited ones */
    private synchronized void extended(String className, String superName, int[] statics) {
        if (!subclasses.containsKey(superName)) {
            subclasses.put(superName, new HashMap<>());
        }
        subclasses.get(superName).put(className, statics);
        if (superName.equals(RANDOM_ACCESS_FILE)) {
            missed(item(className, "getFilePointer"));
        }
        List<Method> inherited = inheritable.get(superName);
        for (int i = 0; inherited != null && i < inherited.size(); i++) {
            inherit(className, statics, inherited.get(i));
        }
    }

    private void inherit(String className, int[] statics, Method method) {
        for (int signature : statics) {
            if (signature == method.signature()) {
                return;
            }
        }
        passOn(className, method);
    }

    /** Registers a static native under the names of a class and its subclasses, any of which a call may use. */
    private void passOn(String className, Method method) {
        if (!addInheritable(className, method)) {
            return;
        }
        PostageNatives.register(key(className, method.name(), method.descriptor()));
        if (subclasses.containsKey(className)) {
            for (Map.Entry<String, int[]> subclass : subclasses.get(className).entrySet()) {
                inherit(subclass.getKey(), subclass.getValue(), method);
            }
        }
    }

    /** Returns false if the class has it already, because it was loaded twice or its class file has a cycle. */
    private boolean addInheritable(String className, Method method) {
        if (!inheritable.containsKey(className)) {
            inheritable.put(className, new ArrayList<>());
        }
        for (Method known : inheritable.get(className)) {
            if (known.signature() == method.signature()) {
                return false;
            }
        }
        return inheritable.get(className).add(method);
    }

    private void missed(String method) {
        if (uncountable.isEmpty() || method.compareTo(uncountable) < 0) {
            uncountable = method;
        }
    }

    /** Why the count is incomplete; empty if it is not. */
    synchronized String problem() {
        return uncountable.isEmpty()
                ? ""
                : "The program loaded the native method " + uncountable
                        + ", and Postage cannot tell which calls from other classes reach it.";
    }
}
