package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * The static methods that instrumented code calls. A class has a number; within the class each method and each
 * allocation site has a slot; a thread has one page of slots per class that it has run.
 */
public final class PostageCounters {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    /** Where the name of a member, by which method handles call it, keeps its class and what kind of member it is. */
    private static final long OWNER = offsetInMember("clazz");

    private static final long FLAGS = offsetInMember("flags");
    private static final int CONSTRUCTOR = 0x20000;

    /** The flag of that name in {@code MethodHandleNatives.Constants}. */
    private static final int HIDDEN_CLASS = 0x2;

    /** How many times the stack that woven code may need: its frames are larger, and the first compiler's as well. */
    private static final int STACK = 4;

    /** Whether reflection is to see methods in an order that does not depend on addresses. */
    public static boolean ordered;

    /** Whether {@code Reference.get} is a method that is counted, because a native one does its work. */
    public static boolean referencesCount;

    /** Base offset, log2 of the element size, by {@code newarray} type code; index 1 is a reference array. */
    public static int[] arrayBase = new int[12];

    public static int[] arrayShift = new int[12];

    /** Objects start at multiples of this, a power of two. */
    public static int alignment = 8;

    private static String[] attachedAgents = {};

    private PostageCounters() {}

    /**
     * The current thread's counters of a class. Not inlined: in a run of a few thousand messages the first compiler
     * would take longer for it in every woven method than all the calls take.
     */
    @DontInline
    public static long[] page(int classNumber) {
        PostageThread state = PostageThreads.last;
        // what current() does first: one call less for the interpreter
        if (state.thread != Thread.currentThread()) {
            state = PostageThreads.current();
        }
        long[] page = state.counts[classNumber];
        return page == null ? PostagePages.open(state, classNumber) : page;
    }

    /** The same for JVMs with compilers of their own choice, which work beside the program and may run for days. */
    @ForceInline
    public static long[] pageInlined(int classNumber) {
        PostageThread state = PostageThreads.last;
        long[] page = state.thread == Thread.currentThread() ? state.counts[classNumber] : null;
        return page == null ? page(classNumber) : page;
    }

    /** Counts an array just allocated. */
    @ForceInline
    public static void array(int length, long[] page, int slot, int type) {
        page[slot]++;
        page[slot + 1] += arrayBytes(length, type);
    }

    /** Counts one object or array whose class only the run knows: a clone, a reflective array, an instance made by Unsafe. */
    public static void object(Object made, int classNumber, int slot) {
        if (made != null) {
            long[] page = page(classNumber);
            page[slot]++;
            page[slot + 1] += size(made);
        }
    }

    /** The same, by class too. */
    public static void instance(Object made, int classNumber, int slot) {
        if (made != null) {
            long bytes = PostageTypes.count(made);
            long[] page = page(classNumber);
            page[slot]++;
            page[slot + 1] += bytes;
        }
    }

    /** Counts a new array made by reflection with all the arrays in it, by class too. */
    public static void instances(Object made, int classNumber, int slot) {
        instance(made, classNumber, slot);
        if (made instanceof Object[] parts) {
            for (int i = 0; i < parts.length; i++) {
                instances(parts[i], classNumber, slot);
            }
        }
    }

    /** Size in bytes of an object or array; the VM is asked only where its length does not tell. */
    static long size(Object made) {
        if (made instanceof Object[] references) {
            return arrayBytes(references.length, 1);
        }
        return made instanceof byte[] bytes ? arrayBytes(bytes.length, 8) : PostageThreads.hooks.size(made);
    }

    /** The same unless it is one that was there before. */
    public static void objectUnless(Object made, Object given, int classNumber, int slot) {
        if (made != given) {
            object(made, classNumber, slot);
        }
    }

    /** Does nothing, of which a compiler knows nothing: it cannot do without the object. */
    @DontInline
    public static void known(Object object) {}

    /** A body begins that is not counted, nor what it calls. */
    public static void mutes() {
        PostageThreads.silence();
    }

    /** It ends. */
    public static void unmutes() {
        PostageThreads.endSilence();
    }

    /** Counts a new array of several dimensions with all the arrays in it. */
    public static void arrays(Object made, int classNumber, int slot) {
        object(made, classNumber, slot);
        if (made instanceof Object[] parts) {
            for (int i = 0; i < parts.length; i++) {
                arrays(parts[i], classNumber, slot);
            }
        }
    }

    /** Counts what a call of {@code clone} is about to allocate, unless a class of the program overrides it and counts itself. */
    public static void cloning(Object original, Class<?> from, int classNumber, int slot) {
        if (clones(original, from)) {
            instance(original, classNumber, slot);
        }
    }

    /** The same for code that has no constants for classes. */
    public static void cloning(Object original, String from, int classNumber, int slot) {
        Class<?> found = classOf(original, from);
        if (found != null) {
            cloning(original, found, classNumber, slot);
        }
    }

    /** Whether {@code clone}, looked up from a class on or from the object's own for null, is the one of {@code Object}. */
    static boolean clones(Object original, Class<?> from) {
        if (!(original instanceof Cloneable)) {
            return false;
        }
        PostageThread state = PostageThreads.mute();
        try {
            return PostageThreads.hooks.clonesByObject(from == null ? original.getClass() : from);
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** The class of this name among the object's own and those it extends; null when there is none. */
    static Class<?> classOf(Object original, String name) {
        PostageThread state = PostageThreads.mute();
        try {
            for (Class<?> type = original == null ? null : original.getClass();
                    type != null;
                    type = type.getSuperclass()) {
                if (type.getName().equals(name)) {
                    return type;
                }
            }
            return null;
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** Counts the one instruction of {@code Object.<init>}, which is not woven, where a method handle is about to call it. */
    public static void linking(Object member, long[] page, int slot) {
        if (UNSAFE.getReference(member, OWNER) == Object.class && (UNSAFE.getInt(member, FLAGS) & CONSTRUCTOR) != 0) {
            page[slot]++;
        }
    }

    private static long offsetInMember(String field) {
        try {
            return UNSAFE.objectFieldOffset(Class.forName("java.lang.invoke.MemberName"), field);
        } catch (ClassNotFoundException e) {
            throw new NoClassDefFoundError(e.getMessage());
        }
    }

    /** Size in bytes of an array, as this VM lays it out. */
    @ForceInline
    public static long arrayBytes(int length, int type) {
        long bytes = arrayBase[type] + ((long) length << arrayShift[type]);
        return (bytes + alignment - 1) & -alignment;
    }

    /**
     * Instruments a hidden class on its way into the VM. Classes from {@code Lookup.defineClass} come this way too, but the VM
     * shows those to the transformer, so instrumenting them here would count them twice.
     */
    public static byte[] hidden(ClassLoader loader, Class<?> lookupClass, String name, byte[] bytes, int flags) {
        if (PostageThreads.hooks == null || (flags & HIDDEN_CLASS) == 0) {
            return bytes;
        }
        PostageThread state = PostageThreads.mute();
        try {
            return PostageThreads.hooks.hidden(loader, lookupClass, name, bytes);
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** Puts the methods of a class into the order in which reflection is to see them, where that is wanted. */
    public static void order(Object[] methods) {
        if (!ordered || methods.length < 2) {
            return;
        }
        PostageThread state = PostageThreads.mute();
        try {
            PostageThreads.hooks.order(methods);
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** An agent is about to be started by this method of this class. */
    public static synchronized void agentStarts(String className, String method) {
        if (method.equals("agentmain")) {
            String[] more = new String[attachedAgents.length + 1];
            System.arraycopy(attachedAgents, 0, more, 0, attachedAgents.length);
            more[attachedAgents.length] = className;
            attachedAgents = more;
        }
    }

    /** Main classes of the agents that have joined this JVM after its start; not to be changed. */
    public static synchronized String[] attachedAgents() {
        return attachedAgents;
    }

    /**
     * The stack in bytes that a thread needs when its code is woven, for the one that was asked for; 0 stands for what the
     * VM gives every thread.
     */
    public static long stackSize(long asked) {
        return asked <= 0 || asked > Long.MAX_VALUE / STACK ? asked : asked * STACK;
    }

    /** The last thing a thread does. */
    public static void threadEnds() {
        if (PostageThreads.hooks == null) {
            return;
        }
        end(PostageThreads.mute().proper());
    }

    /**
     * A thread's references are cleared, the last that is done for it. It is another one than the current one when it is a
     * virtual thread, whose carrier does it.
     */
    public static void referencesCleared(Thread thread) {
        if (PostageThreads.hooks == null || thread == Thread.currentThread()) {
            return;
        }
        PostageThread carrier = PostageThreads.mute();
        try {
            PostageThread ended = PostageThreads.of(thread);
            if (ended != null) {
                end(ended);
            }
        } finally {
            PostageThreads.unmute(carrier);
        }
    }

    private static void end(PostageThread state) {
        try {
            PostageThreads.hooks.ends(state);
        } finally {
            PostageThreads.forget(state);
        }
    }

    /** An instance of the class whose constructor has not run, for its size alone. */
    public static Object instance(Class<?> type) throws InstantiationException {
        return UNSAFE.allocateInstance(type);
    }

    /** How many bytes of an instance of the class stand before a field that it declares. */
    public static long fieldOffset(Class<?> declaring, String field) {
        return UNSAFE.objectFieldOffset(declaring, field);
    }

    // ---- the same where counters are kept by call path

    /**
     * A method begins. Inlined, this and what follows would be compiled again with every woven method.
     *
     * @param method its first slot in the page of its class
     * @param slots how many it needs
     * @return its counters on the path by which it was called, from place 1 on
     */
    @DontInline
    public static long[] enter(int classNumber, int method, int slots) {
        return PostagePaths.enter(PostageThreads.current(), classNumber, method, slots);
    }

    /** The method with these counters ends, by return or by exception. */
    @DontInline
    public static void leave(long[] counts) {
        PostagePaths.leave(counts);
    }

    /** The method with these counters has caught an exception and goes on. */
    @DontInline
    public static void caught(long[] counts) {
        PostagePaths.caught(counts);
    }

    /** As above. */
    public static void object(Object made, long[] counts, int slot) {
        PostagePaths.object(made, counts, slot);
    }

    /** As above. */
    public static void instance(Object made, long[] counts, int slot) {
        PostagePaths.instance(made, counts, slot);
    }

    /** As above. */
    public static void instances(Object made, long[] counts, int slot) {
        PostagePaths.instances(made, counts, slot);
    }

    /** As above. */
    public static void objectUnless(Object made, Object given, long[] counts, int slot) {
        PostagePaths.objectUnless(made, given, counts, slot);
    }

    /** As above. */
    public static void arrays(Object made, long[] counts, int slot) {
        PostagePaths.arrays(made, counts, slot);
    }

    /** As above. */
    public static void cloning(Object original, Class<?> from, long[] counts, int slot) {
        PostagePaths.cloning(original, from, counts, slot);
    }

    /** As above. */
    public static void cloning(Object original, String from, long[] counts, int slot) {
        PostagePaths.cloning(original, from, counts, slot);
    }
}
