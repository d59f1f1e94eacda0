package dev.postage.agent;

import dev.postage.agent.boot.PostageAttachedAgents;
import java.io.File;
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

/**
 * Undoes what agents before this one do to the agent's own classes as they load. Such code would be run by the counters,
 * and what it links would count, and run it again.
 */
final class AgentClassGuard implements ClassFileTransformer {
    private static final String PACKAGE = "dev/postage/agent/";
    private static final String CLASS = ".class";

    private final ProtectionDomain own = AgentClassGuard.class.getProtectionDomain();
    /** Kept, because asking for it is counted. */
    private final ClassLoader ownLoader = AgentClassGuard.class.getClassLoader();

    private final Set<String> undone = Collections.synchronizedSet(new HashSet<>());

    /** Whether no other agent was there at the start. */
    private volatile boolean alone;

    /** Spares reading each class a second time, until another agent joins. The counters have to be there. */
    void startsAlone() {
        alone = true;
    }

    /**
     * Loads and links every class of the agent. One that would be loaded while another class is woven is shown to an agent after this
     * one, and what that agent loads for it is shown to nobody, because this one is at work already.
     */
    static void loadAll() throws IOException {
        try (JarFile jar = new JarFile(file())) {
            for (Enumeration<JarEntry> entries = jar.entries(); entries.hasMoreElements(); ) {
                String name = entries.nextElement().getName();
                if (name.startsWith(PACKAGE) && name.endsWith(CLASS)) {
                    load(name.substring(0, name.length() - CLASS.length()).replace('/', '.'));
                }
            }
        }
    }

    /** Tells this agent from others: the size of its jar, and when that was written. */
    static String stamp() throws IOException {
        File jar = file();
        return Long.toString(jar.length()).concat(" of ").concat(Long.toString(jar.lastModified()));
    }

    private static File file() throws IOException {
        URL place = AgentClassGuard.class.getProtectionDomain().getCodeSource().getLocation();
        try {
            return new File(place.toURI());
        } catch (URISyntaxException e) {
            throw new IOException("the agent's jar is at " + place + ", which is no file", e);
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

    /** Not the form without the module, to which the JDK leads by bytecode that is counted. */
    @Override
    public byte[] transform(
            Module module,
            ClassLoader loader,
            String name,
            Class<?> redefined,
            ProtectionDomain domain,
            byte[] classFile) {
        // the entry and the loader itself come from the class path, before this transformer, and may be loaded a second
        // time
        if (loader != ownLoader || domain != own || name == null) {
            return null;
        }
        if (redefined == null) {
            undone.add(name);
        } else if (!undone.contains(name)) {
            // loaded before this transformer was there: what another agent has added can't be taken away any more
            return null;
        }
        if (alone && PostageAttachedAgents.mainClasses().length == 0) {
            return null;
        }
        try (InputStream original = loader.getResourceAsStream(name.concat(CLASS))) {
            return original == null ? null : original.readAllBytes();
        } catch (IOException e) {
            // then it stays as the others made it, which may still work
            return null;
        }
    }
}
