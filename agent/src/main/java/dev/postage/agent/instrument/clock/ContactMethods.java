package dev.postage.agent.instrument.clock;

import dev.postage.agent.contact.ContactEvent;
import dev.postage.agent.instrument.classfile.Descriptors;
import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** The methods of the JDK through which every library has to go to reach a socket, a process or a file. */
final class ContactMethods {
    private static final int NONE = -1;

    /** The bits of {@code open(2)}'s flags that ask for write access. */
    private static final int UNIX_WRITE = 3;

    private static final int WINDOWS_WRITE = 0x40000000;
    private static final int RANDOM_ACCESS_WRITE = 2;

    private static final String NET = "sun/nio/ch/Net";
    private static final String ADDRESS = "(Ljava/net/ProtocolFamily;Ljava/io/FileDescriptor;Ljava/net/InetAddress;I)";
    private static final String FILE = "java/io/File";
    private static final String FILES = "java/nio/file/Files";
    private static final String PATH_AND_NAME = "(Ljava/nio/file/Path;Ljava/lang/String;";
    private static final String LOOKUP = "java/lang/invoke/MethodHandles$Lookup";

    private static final List<Entry> ALL = List.of(
            new Entry(NET, "connect", ADDRESS, ContactEvent.CONNECTS, 2, 3, -1),
            new Entry(NET, "bind", ADDRESS, ContactEvent.BINDS, NONE, 3, -1),
            entry("sun/nio/ch/DatagramChannelImpl", "send", ContactEvent.USES_SOCKET, NONE),
            entry("sun/nio/ch/DatagramChannelImpl", "receive", ContactEvent.USES_SOCKET, NONE),
            entry("sun/nio/ch/UnixDomainSockets", "connect", ContactEvent.USES_SOCKET, NONE),
            entry("sun/nio/ch/UnixDomainSockets", "bind", ContactEvent.USES_SOCKET, NONE),
            entry("java/lang/ProcessImpl", "start", ContactEvent.STARTS_PROCESS, NONE),
            entry("java/lang/Runtime", "load0", ContactEvent.LOADS_NATIVE_CODE, 1),
            entry("java/lang/Runtime", "loadLibrary0", ContactEvent.LOADS_NATIVE_CODE, 1),
            entry("jdk/internal/loader/URLClassPath$FileLoader", "getResource", ContactEvent.FINDS_RESOURCE, 1),
            entry("java/io/FileInputStream", "open", ContactEvent.OPENS_FILE, 1),
            entry("java/io/FileOutputStream", "open", ContactEvent.CHANGES_FILE, 1),
            new Entry(
                    "java/io/RandomAccessFile",
                    "open",
                    "(Ljava/lang/String;I",
                    ContactEvent.OPENS_FILE,
                    1,
                    2,
                    RANDOM_ACCESS_WRITE),
            new Entry(
                    "sun/nio/fs/UnixNativeDispatcher",
                    "open",
                    "(Lsun/nio/fs/UnixPath;I",
                    ContactEvent.OPENS_FILE,
                    0,
                    1,
                    UNIX_WRITE),
            new Entry(
                    "sun/nio/fs/WindowsNativeDispatcher",
                    "CreateFile",
                    "(Ljava/lang/String;I",
                    ContactEvent.OPENS_FILE,
                    0,
                    1,
                    WINDOWS_WRITE),
            entry(FILE, "normalizedList", ContactEvent.OPENS_FILE, 0),
            entry(FILE, "exists", ContactEvent.CHECKS_FILE, 0),
            entry(FILE, "isFile", ContactEvent.CHECKS_FILE, 0),
            entry(FILE, "isDirectory", ContactEvent.CHECKS_FILE, 0),
            entry(FILES, "exists", ContactEvent.CHECKS_FILE, 0),
            entry(FILES, "notExists", ContactEvent.CHECKS_FILE, 0),
            entry(FILES, "isRegularFile", ContactEvent.CHECKS_FILE, 0),
            entry(FILES, "isDirectory", ContactEvent.CHECKS_FILE, 0),
            entry(FILE, "createNewFile", ContactEvent.CHANGES_FILE, 0),
            entry(FILE, "mkdir", ContactEvent.CHANGES_FILE, 0),
            entry(FILE, "delete", ContactEvent.CHANGES_FILE, 0),
            entry(FILE, "renameTo", ContactEvent.CHANGES_FILE, 0),
            entry(FILE, "renameTo", ContactEvent.CHANGES_FILE, 1),
            entry(FILE, "setLastModified", ContactEvent.CHANGES_FILE, 0),
            entry(FILES, "createDirectory", ContactEvent.CHANGES_FILE, 0),
            entry(FILES, "createLink", ContactEvent.CHANGES_FILE, 0),
            entry(FILES, "createSymbolicLink", ContactEvent.CHANGES_FILE, 0),
            entry(FILES, "delete", ContactEvent.CHANGES_FILE, 0),
            entry(FILES, "deleteIfExists", ContactEvent.CHANGES_FILE, 0),
            entry(FILES, "copy", ContactEvent.CHANGES_FILE, 1),
            entry(FILES, "move", ContactEvent.CHANGES_FILE, 0),
            entry(FILES, "move", ContactEvent.CHANGES_FILE, 1),
            entry(FILES, "setAttribute", ContactEvent.CHANGES_FILE, 0),
            entry(FILES, "setLastModifiedTime", ContactEvent.CHANGES_FILE, 0),
            entry(FILE, "lastModified", ContactEvent.READS_FILE_TIME, 0),
            entry(FILES, "getLastModifiedTime", ContactEvent.READS_FILE_TIME, 0),
            new Entry(FILES, "readAttributes", PATH_AND_NAME, ContactEvent.READS_FILE_TIME, 0, NONE, 0),
            new Entry("java/util/Base64$Decoder", "decode", "([B)", ContactEvent.DECODES_BASE64, 1, NONE, 0),
            entry("java/lang/Class", "getMethod", ContactEvent.LOOKS_UP_METHOD, 1),
            entry("java/lang/Class", "getDeclaredMethod", ContactEvent.LOOKS_UP_METHOD, 1),
            entry(LOOKUP, "findStatic", ContactEvent.LOOKS_UP_METHOD, 2),
            entry(LOOKUP, "unreflect", ContactEvent.LOOKS_UP_METHOD, 1));

    private ContactMethods() {}

    static List<Entry> all() {
        return ALL;
    }

    /** The entries for the methods of a class, by its internal name. */
    static List<Entry> of(String className) {
        List<Entry> entries = new ArrayList<>();
        for (Entry entry : ALL) {
            if (entry.className().equals(className)) {
                entries.add(entry);
            }
        }
        return entries;
    }

    private static Entry entry(String className, String method, int event, int subject) {
        return new Entry(className, method, "(", event, subject, NONE, 0);
    }

    /**
     * An event that is reported when a method is entered.
     *
     * @param parameters how the method's descriptor starts
     * @param subject the local variable that holds the event's subject; negative if it has none
     * @param number the local variable that holds the event's number; negative if it has none
     * @param mask the bits of that variable that matter
     */
    record Entry(String className, String method, String parameters, int event, int subject, int number, int mask) {
        boolean is(int access, String name, String descriptor) {
            return method.equals(name)
                    && descriptor.startsWith(parameters)
                    && (subject == NONE || Descriptors.parameterIn(subject, access, descriptor) == 'L')
                    && (number == NONE || Descriptors.parameterIn(number, access, descriptor) == 'I');
        }

        /** Stack: ... -> ..., subject, number. */
        void pushArguments(MethodVisitor mv) {
            if (subject == NONE) {
                mv.visitInsn(Opcodes.ACONST_NULL); // null
            } else {
                mv.visitVarInsn(Opcodes.ALOAD, subject); // subject
            }
            if (number == NONE) {
                mv.visitInsn(Opcodes.ICONST_0); // subject, 0
            } else {
                mv.visitVarInsn(Opcodes.ILOAD, number); // subject, bits
                mv.visitLdcInsn(mask); // subject, bits, mask
                mv.visitInsn(Opcodes.IAND); // subject, number
            }
        }
    }
}
