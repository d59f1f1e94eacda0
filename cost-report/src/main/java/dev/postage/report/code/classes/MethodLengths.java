package dev.postage.report.code.classes;

import dev.postage.report.runs.MethodKey;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;

/** Reads how long methods are, which decides what HotSpot compiles and inlines. ASM's visitors do not tell. */
public final class MethodLengths {
    /** HotSpot never compiles a method with more bytes of code: its {@code HugeMethodLimit}. */
    public static final int LONGEST_COMPILED = 8_000;

    /** It never inlines one with more than this, however hot: its {@code FreqInlineSize} on x86-64 and Arm. */
    public static final int LONGEST_INLINED = 325;

    private static final int MEMBER_HEADER = 6;
    private static final int ATTRIBUTE_HEADER = 6;

    private MethodLengths() {}

    /** The methods of a class that have more bytes of code than this, by their normalised keys. */
    public static SortedMap<MethodKey, Integer> above(int length, ClassFile file) {
        SortedMap<MethodKey, Integer> lengths = new TreeMap<>();
        if (file.bytes().length > length) {
            file.read(reader -> collect(reader, file.name(), lengths));
        }
        lengths.values().removeIf(each -> each <= length);
        return lengths;
    }

    private static void collect(ClassReader reader, String className, Map<MethodKey, Integer> lengths) {
        char[] buffer = new char[reader.getMaxStringLength()];
        int interfaces = reader.header + 6;
        int offset = interfaces + 2 + 2 * reader.readUnsignedShort(interfaces);
        // fields and then methods, which have the same layout
        for (int table = 0; table < 2; table++) {
            int members = reader.readUnsignedShort(offset);
            offset += 2;
            for (int i = 0; i < members; i++) {
                int member = offset;
                int attributes = reader.readUnsignedShort(member + MEMBER_HEADER);
                offset += MEMBER_HEADER + 2;
                for (int j = 0; j < attributes; j++) {
                    if (reader.readUTF8(offset, buffer).equals("Code")) {
                        MethodKey key = MethodKey.normalised(
                                className, reader.readUTF8(member + 2, buffer), reader.readUTF8(member + 4, buffer));
                        // the length follows the sizes of the stack and of the local variables
                        lengths.put(key, reader.readInt(offset + ATTRIBUTE_HEADER + 4));
                    }
                    offset += ATTRIBUTE_HEADER + reader.readInt(offset + 2);
                }
            }
        }
    }
}
