package dev.postage.agent.collect.process;

import dev.postage.agent.boot.PostageLayout;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.boot.PostageTree;
import dev.postage.agent.boot.PostageTypes;
import java.lang.instrument.Instrumentation;
import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;

/** Measures how the running JVM lays out objects and arrays, so that the counters can compute their sizes. */
public final class VmLayout {

    private static final int LARGE = 4096;

    private VmLayout() {}

    /** Sets the layout constants of the boot classes by measuring sample objects. */
    public static void measure(Instrumentation vm) {
        PostageTypes.referenceGetIsCounted = referencesCount();
        PostageLayout.alignment = alignment(vm);
        PostageThreads.stateBytes = vm.getObjectSize(PostageThreads.current());
        for (Object part : PostageTree.parts()) {
            PostageTree.treeBytes += vm.getObjectSize(part);
        }
        PostageTree.nodeBytes = vm.getObjectSize(PostageTree.sum().nodes[0]);
        measure(vm, 1, Object.class);
        measure(vm, 4, boolean.class);
        measure(vm, 5, char.class);
        measure(vm, 6, float.class);
        measure(vm, 7, double.class);
        measure(vm, 8, byte.class);
        measure(vm, 9, short.class);
        measure(vm, 10, int.class);
        measure(vm, 11, long.class);
        boolean compactHeaders = PostageLayout.arrayBase[8] < 16;
        PostageLayout.classOffset = compactHeaders ? 4 : 8;
    }

    private static boolean referencesCount() {
        try {
            return Modifier.isNative(Reference.class.getDeclaredMethod("get0").getModifiers());
        } catch (NoSuchMethodException e) {
            return false;
        }
    }

    /** The difference between two consecutive array sizes. */
    private static int alignment(Instrumentation vm) {
        int first = firstLarger(vm, byte.class, 0);
        int second = firstLarger(vm, byte.class, first);
        return second - first;
    }

    private static void measure(Instrumentation vm, int type, Class<?> element) {
        long large = size(vm, element, LARGE) - size(vm, element, 0);
        int shift = Long.SIZE - 1 - Long.numberOfLeadingZeros(large / LARGE);
        int fits = firstLarger(vm, element, 0) - 1;
        PostageLayout.arrayShift[type] = shift;
        // the longest array that has the size of the empty one fills it to the end
        PostageLayout.arrayBase[type] = (int) size(vm, element, 0) - (fits << shift);
    }

    private static int firstLarger(Instrumentation vm, Class<?> element, int length) {
        long size = size(vm, element, length);
        int longer = length + 1;
        while (size(vm, element, longer) == size) {
            longer++;
        }
        return longer;
    }

    private static long size(Instrumentation vm, Class<?> element, int length) {
        return vm.getObjectSize(Array.newInstance(element, length));
    }
}
