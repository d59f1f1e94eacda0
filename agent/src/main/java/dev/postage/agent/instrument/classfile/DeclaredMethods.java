package dev.postage.agent.instrument.classfile;

import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * The method table of a class file. It is walked by hand, because a visitor is too slow for every class that a JVM loads,
 * and would initialise JDK classes by boxing the values of constant fields. Not thread-safe.
 */
public final class DeclaredMethods {
    /** The access flags, name and descriptor that a field or method starts with, in bytes. */
    private static final int MEMBER_HEADER = 6;

    private static final int HASH_FACTOR = 1_000_003;

    private final ClassReader reader;

    /** Where each method starts in the class file. */
    private final int[] offsets;

    private final int[] fieldOffsets;
    private final char[] buffer;

    public DeclaredMethods(ClassReader reader) {
        this.reader = reader;
        this.buffer = new char[reader.getMaxStringLength()];
        int interfaces = reader.header + 6;
        int offset = interfaces + 2 + 2 * reader.readUnsignedShort(interfaces);
        this.fieldOffsets = new int[reader.readUnsignedShort(offset)];
        offset += 2;
        for (int i = 0; i < fieldOffsets.length; i++) {
            fieldOffsets[i] = offset;
            offset = endOfMember(offset);
        }
        this.offsets = new int[reader.readUnsignedShort(offset)];
        offset += 2;
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = offset;
            offset = endOfMember(offset);
        }
    }

    private int endOfMember(int start) {
        int offset = start + MEMBER_HEADER + 2;
        for (int attributes = reader.readUnsignedShort(start + MEMBER_HEADER); attributes > 0; attributes--) {
            // name, length, content
            offset += 2 + 4 + reader.readInt(offset + 2);
        }
        return offset;
    }

    /** The methods that are declared {@code native}. */
    public List<Method> natives() {
        List<Method> natives = new ArrayList<>();
        for (int offset : offsets) {
            int access = reader.readUnsignedShort(offset);
            if ((access & Opcodes.ACC_NATIVE) != 0) {
                natives.add(new Method(access, name(offset), descriptor(offset), signature(offset)));
            }
        }
        return natives;
    }

    /** Whether the class declares a method of this name whose descriptor equals or contains the given one. */
    public boolean declares(String name, String descriptor) {
        return contains(offsets, name, descriptor);
    }

    /** Like {@link #declares}, for a field of the class. */
    public boolean declaresField(String name, String descriptor) {
        return contains(fieldOffsets, name, descriptor);
    }

    private boolean contains(int[] members, String name, String descriptor) {
        for (int offset : members) {
            if (name(offset).equals(name) && descriptor(offset).contains(descriptor)) {
                return true;
            }
        }
        return false;
    }

    /** The {@linkplain Method#signature signatures} of the static methods. Much cheaper to get and keep than their names. */
    public int[] staticSignatures() {
        int count = 0;
        for (int offset : offsets) {
            count += isStatic(offset) ? 1 : 0;
        }
        int[] signatures = new int[count];
        for (int offset : offsets) {
            if (isStatic(offset)) {
                signatures[--count] = signature(offset);
            }
        }
        return signatures;
    }

    private boolean isStatic(int offset) {
        return (reader.readUnsignedShort(offset) & Opcodes.ACC_STATIC) != 0;
    }

    private int signature(int offset) {
        return hash(hash(0, offset + 2), offset + 4);
    }

    /** Adds the bytes of the text constant whose index is at this offset to a hash. */
    private int hash(int before, int offset) {
        int text = reader.getItem(reader.readUnsignedShort(offset));
        int end = text + 2 + reader.readUnsignedShort(text);
        int hash = before;
        for (int i = text + 2; i < end; i++) {
            hash = hash * HASH_FACTOR + reader.readByte(i);
        }
        return hash;
    }

    private String name(int offset) {
        return reader.readUTF8(offset + 2, buffer);
    }

    private String descriptor(int offset) {
        return reader.readUTF8(offset + 4, buffer);
    }

    /** A method, whose {@code signature} is a hash of its name and descriptor. */
    public record Method(int access, String name, String descriptor, int signature) {
        public boolean isStatic() {
            return (access & Opcodes.ACC_STATIC) != 0;
        }

        public boolean isPrivate() {
            return (access & Opcodes.ACC_PRIVATE) != 0;
        }
    }
}
