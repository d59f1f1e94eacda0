package dev.postage.timing;

import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * Halts a JVM before its program writes a file, uses a socket, starts a process or loads native code. The program gets
 * more messages than were counted, and nobody knows what it does with those.
 *
 * <p>Rewritten classes of the JDK call the public methods, on any thread. The class must be on the boot class path, and
 * like {@link CompiledProbe} it must have no nested class or lambda.
 */
public final class ContactGuard {
    /** The file in the JVM's private folder that shows that it was halted. */
    public static final String HALTED = "halted";

    private static final Set<String> CONSOLE = Set.of("/dev/null", "/dev/stdout", "/dev/stderr", "NUL");

    private static Path folder;
    private static String prefix;

    private ContactGuard() {}

    /**
     * Replaces classes of the JDK.
     *
     * @param classes their number, and then each one's binary name, length and bytes
     * @param privateFolder where the JVM may write
     */
    static void install(Instrumentation vm, DataInputStream classes, File privateFolder)
            throws IOException, ClassNotFoundException, UnmodifiableClassException {
        folder = privateFolder.toPath();
        prefix = privateFolder.getPath().concat(File.separator);
        ClassDefinition[] definitions = new ClassDefinition[classes.readInt()];
        for (int i = 0; i < definitions.length; i++) {
            Class<?> type = Class.forName(classes.readUTF(), false, null);
            definitions[i] = new ClassDefinition(type, classes.readNBytes(classes.readInt()));
        }
        Set<Module> own = Set.of(ContactGuard.class.getModule());
        vm.redefineModule(Object.class.getModule(), own, Map.of(), Map.of(), Set.of(), Map.of());
        vm.redefineClasses(definitions);
    }

    /** A file is opened, for writing unless the flags are 0. */
    public static void opensFile(Object file, int writeFlags) {
        if (writeFlags != 0) {
            changesFile(file, writeFlags);
        }
    }

    /** A {@code Path}, {@code File} or {@code String} is created, written, renamed or deleted. */
    public static void changesFile(Object file, int unused) {
        if (file instanceof Path path && !path.getFileSystem().equals(folder.getFileSystem())) {
            // a file system in memory, or one that reaches the disk through these same methods
            return;
        }
        String name = String.valueOf(file);
        if (!name.startsWith(prefix) && !CONSOLE.contains(name)) {
            halt();
        }
    }

    /** A class loads a library. Those of the JDK may, and so may the profiler, which is on the boot class path. */
    public static void loadsNativeCode(Object caller, int unused) {
        ClassLoader loader = caller instanceof Class<?> type ? type.getClassLoader() : null;
        if (loader != null && !loader.equals(ClassLoader.getPlatformClassLoader())) {
            halt();
        }
    }

    /** A socket is used, or a process is started. */
    public static void reachesOut(Object unusedAddress, int unusedPort) {
        halt();
    }

    private static void halt() {
        try {
            new File(prefix.concat(HALTED)).mkdir();
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }
}
