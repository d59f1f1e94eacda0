package dev.postage.agent.repeats;

import dev.postage.agent.boot.PostageLayout;
import dev.postage.agent.boot.PostageTypes;
import java.io.FileDescriptor;
import java.lang.reflect.Array;
import java.nio.Buffer;
import jdk.internal.misc.Unsafe;

/**
 * Digests the state that is reachable from an object, breadth first. It reads fields directly, so that none of the
 * objects' code runs and none gets an identity hash code. Not thread-safe; callers must be muted.
 */
final class StateDigest {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long STRING_BYTES = UNSAFE.objectFieldOffset(String.class, "value");
    private static final int MOST_OBJECTS = 256;
    private static final int MOST_ELEMENTS = 4_096;

    /** A whole document is often passed as one string. */
    private static final int MOST_STRING_BYTES = 65_536;

    /** Grows whenever a digest has to leave something out. */
    int omissions;

    /** The amount of work that all digests so far have taken. */
    long steps;

    /** If not null, receives the beginning of the strings and byte arrays that a digest visits. */
    StringBuilder texts;

    private final Object[] queue = new Object[MOST_OBJECTS];

    /** Chains the objects by the hash of their class. A link is an index plus 1; chains start in the second half. */
    private final short[] links = new short[2 * MOST_OBJECTS];

    private int size;
    private long hash;

    static long mix(long hash, long value) {
        long mixed = (hash + value + 1) * 0x9E3779B97F4A7C15L;
        return mixed ^ mixed >>> 29;
    }

    /** Returns the digest of an object, which may be null. */
    long of(Object root) {
        hash = 0;
        try {
            reference(root);
            for (int next = 0; next < size; next++) {
                contents(queue[next]);
            }
        } finally {
            while (size > 0) {
                links[chainOf(queue[size - 1])] = 0;
                queue[--size] = null;
            }
        }
        return hash;
    }

    private void add(long value) {
        hash = mix(hash, value);
        steps++;
    }

    private void reference(Object object) {
        if (texts != null && object instanceof String text) {
            texts.append(text, 0, Math.min(text.length(), MOST_STRING_BYTES - texts.length()));
        } else if (texts != null && object instanceof byte[] bytes) {
            for (int i = 0; i < bytes.length && texts.length() < MOST_STRING_BYTES; i++) {
                texts.append((char) (bytes[i] & 0xFF));
            }
        }
        if (object == null) {
            add(-1);
        } else if (object instanceof String) {
            primitives(UNSAFE.getReference(object, STRING_BYTES), MOST_STRING_BYTES);
        } else {
            int link = links[chainOf(object)];
            while (link > 0 && queue[link - 1] != object) {
                link = links[link - 1];
            }
            int index = link > 0 ? link - 1 : size;
            steps += index / 8;
            add(index);
            if (index == MOST_OBJECTS) {
                omissions++;
            } else if (index == size) {
                links[size] = links[chainOf(object)];
                queue[size++] = object;
                links[chainOf(object)] = (short) size;
            }
        }
    }

    private static int chainOf(Object object) {
        return MOST_OBJECTS + (PostageTypes.hash(object) & MOST_OBJECTS - 1);
    }

    private void contents(Object object) {
        if (object instanceof Object[] elements) {
            for (int i = 0, end = limited(elements.length, MOST_ELEMENTS); i < end; i++) {
                reference(elements[i]);
            }
        } else if (object instanceof Class<?> type) {
            add(FieldLayouts.nameOf(type).hashCode());
        } else if (object.getClass().isArray()) {
            primitives(object, MOST_ELEMENTS);
        } else {
            FieldLayouts.Layout layout = FieldLayouts.of(object);
            add(layout.name());
            omissions += layout.fields() == null || hasNativeState(object) ? 1 : 0;
            for (int i = 0; layout.fields() != null && i < layout.fields().length; i++) {
                field(object, layout.fields()[i] >> FieldLayouts.TYPE_BITS, (byte) layout.fields()[i]);
            }
        }
    }

    private static boolean hasNativeState(Object object) {
        return object instanceof FileDescriptor || (object instanceof Buffer buffer && buffer.isDirect());
    }

    private void field(Object object, long offset, byte type) {
        switch (type) {
            case 'L', '[' -> reference(UNSAFE.getReference(object, offset));
            case 'J', 'D' -> add(UNSAFE.getLong(object, offset));
            case 'I', 'F' -> add(UNSAFE.getInt(object, offset));
            case 'S', 'C' -> add(UNSAFE.getShort(object, offset));
            default -> add(UNSAFE.getByte(object, offset));
        }
    }

    /** Digests a primitive array. The numbers 8 to 11 are the {@code newarray} type codes for each element size. */
    private void primitives(Object array, int most) {
        int type = array instanceof byte[] || array instanceof boolean[]
                ? 8
                : array instanceof char[] || array instanceof short[]
                        ? 9
                        : array instanceof int[] || array instanceof float[] ? 10 : 11;
        long offset = PostageLayout.arrayBase[type];
        long end = offset + ((long) limited(Array.getLength(array), most) << PostageLayout.arrayShift[type]);
        for (; offset + Integer.BYTES <= end; offset += Integer.BYTES) {
            add(UNSAFE.getInt(array, offset));
        }
        for (; offset < end; offset++) {
            add(UNSAFE.getByte(array, offset));
        }
    }

    private int limited(int length, int most) {
        add(length);
        omissions += length > most ? 1 : 0;
        return Math.min(length, most);
    }
}
