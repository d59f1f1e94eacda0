package dev.postage.agent.probe.vm;

import dev.postage.agent.boot.PostageNatives;
import dev.postage.agent.probe.vm.DeclaredMethods.Method;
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

    /** The agent sees a class before its superclass, so natives may have to be passed on later. */
    private final Map<String, List<String>> subclasses = new HashMap<>();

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
            extended(className, superName, methods);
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

    /** A private method can only be called within its nest, where the calls are always checked. */
    private static boolean isCountable(String owner, Method method) {
        return method.isPrivate()
                || JdkNatives.isAlwaysNative(owner, method.name(), method.descriptor())
                || JdkNatives.isSuspect(owner, method.name(), method.isStatic());
    }

    private synchronized void extended(String className, String superName, DeclaredMethods methods) {
        List<String> siblings = listIn(subclasses, superName);
        // a class that is its own superclass is rejected by the JVM only later
        if (!className.equals(superName)) {
            siblings.add(className);
        }
        if (superName.equals(RANDOM_ACCESS_FILE)) {
            missed(item(className, "getFilePointer"));
        }
        List<Method> inherited = inheritable.get(superName);
        for (int i = 0; inherited != null && i < inherited.size(); i++) {
            if (!methods.declares(inherited.get(i).name(), inherited.get(i).descriptor())) {
                passOn(className, inherited.get(i));
            }
        }
    }

    /** Registers a static native under the names of a class and its subclasses, any of which a call may use. */
    private void passOn(String className, Method method) {
        List<Method> known = listIn(inheritable, className);
        for (Method other : known) {
            if (other.name().equals(method.name()) && other.descriptor().equals(method.descriptor())) {
                return;
            }
        }
        known.add(method);
        PostageNatives.register(key(className, method.name(), method.descriptor()));
        for (String subclass : listIn(subclasses, className)) {
            passOn(subclass, method);
        }
    }

    private static <T> List<T> listIn(Map<String, List<T>> lists, String className) {
        List<T> list = lists.get(className);
        if (list == null) {
            list = new ArrayList<>();
            lists.put(className, list);
        }
        return list;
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
