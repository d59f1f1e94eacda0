package dev.postage.agent.startup;

import dev.postage.agent.boot.PostageAttachedAgents;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.net.URISyntaxException;
import java.net.URL;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.CRC32;

/**
 * Undoes the changes that earlier agents make to Postage's own classes. Code added by another agent would run inside
 * the counters, be counted, and so call the counters again.
 */
public final class AgentClassGuard implements ClassFileTransformer {
    private static final String PACKAGE = "dev/postage/agent/";
    private static final String CLASS = ".class";

    /**
     * Measuring the live memory loads classes. If the table grew then, after it was added up, the growth would be the
     * program's.
     */
    private static final int ROOM_FOR_ALL_CLASSES = 2048;

    private final ProtectionDomain own = AgentClassGuard.class.getProtectionDomain();
    /** Cached, because {@code getClassLoader} is instrumented. */
    private final ClassLoader ownLoader = AgentClassGuard.class.getClassLoader();

    private final Set<String> undone = Collections.synchronizedSet(new HashSet<>(ROOM_FOR_ALL_CLASSES));

    /** Whether no other agent was there at the start. */
    private volatile boolean alone;

    /** Skips rereading each class until another agent attaches. The boot classes must be defined already. */
    public void startsAlone() {
        alone = true;
    }

    /**
     * Loads and links every class of the agent. Otherwise one might be loaded during a transformation and trigger a
     * later agent, and the classes which that agent loads would go uninstrumented, because transformers are not
     * reentrant.
     */
    public static void loadAll() throws IOException {
        try (JarFile jar = new JarFile(file())) {
            for (Enumeration<JarEntry> entries = jar.entries(); entries.hasMoreElements(); ) {
                String name = entries.nextElement().getName();
                if (name.startsWith(PACKAGE) && name.endsWith(CLASS)) {
                    load(name.substring(0, name.length() - CLASS.length()).replace('/', '.'));
                }
            }
        }
    }

    /** Identifies the agent's jar by its content, because a build server may build the same jar for every job. */
    static String stamp() throws IOException {
        CRC32 checksum = new CRC32();
        byte[] piece = new byte[1 << 16];
        try (InputStream in = new FileInputStream(file())) {
            for (int read = in.read(piece); read >= 0; read = in.read(piece)) {
                checksum.update(piece, 0, read);
            }
        }
        return Long.toString(checksum.getValue());
    }

    /** The agent's jar. */
    public static File file() throws IOException {
        URL place = AgentClassGuard.class.getProtectionDomain().getCodeSource().getLocation();
        try {
            return new File(place.toURI());
        } catch (URISyntaxException e) {
            throw new IOException("the agent's jar must be a file, but its location is " + place, e);
        }
    }

    private static void load(String name) {
        try {
            // asking for the constructors links it, and the verifier loads exceptions that it throws
            var unused = Class.forName(name, false, AgentClassGuard.class.getClassLoader())
                    .getDeclaredConstructors();
        } catch (ClassNotFoundException | LinkageError e) {
            // then it cannot be loaded later either
            return;
        }
    }

    /** Overrides the variant with a module, because the JDK's default for it is bytecode that would be counted. */
    @Override
    public byte[] transform(
            Module module,
            ClassLoader loader,
            String name,
            Class<?> redefined,
            ProtectionDomain domain,
            byte[] classFile) {
        // CostAgent and AgentLoader come from the class path, were loaded earlier, and may be loaded a second time
        if (loader != ownLoader || domain != own || name == null) {
            return null;
        }
        if (redefined == null) {
            undone.add(name);
        } else if (!undone.contains(name)) {
            // loaded before this transformer existed; retransformation can't remove members that another agent added
            return null;
        }
        if (alone && PostageAttachedAgents.mainClasses().length == 0) {
            return null;
        }
        try (InputStream original = loader.getResourceAsStream(name.concat(CLASS))) {
            return original == null ? null : original.readAllBytes();
        } catch (IOException e) {
            // keep the other agents' version, which may still work
            return null;
        }
    }
}
