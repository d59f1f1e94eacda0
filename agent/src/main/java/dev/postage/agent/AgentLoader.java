package dev.postage.agent;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.InvocationTargetException;
import java.net.URISyntaxException;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;

/**
 * Loads the agent's classes separately from the program's. The application class loader keeps every name it was asked
 * for in a hash table, so the cost of loading a class depends on the names before it. If the agent used that loader,
 * the program's counts would depend on which classes the agent had needed, and when.
 *
 * <p>This class itself comes from the application class loader, so every JDK class that it uses changes those counts.
 */
final class AgentLoader extends ClassLoader {
    private static final String PACKAGE = "dev.postage.agent.";
    private static final String START = PACKAGE + "AgentStart";

    static {
        registerAsParallelCapable();
    }

    private final JarFile jar;
    private final ProtectionDomain domain;

    /**
     * The class files loaded so far, as a chain of pairs: a file and the rest. {@code heap.OwnConstants} takes it and leaves null,
     * after which nothing is kept. Guarded by this loader.
     */
    private Object[] classFiles = {};

    private AgentLoader(JarFile jar, ProtectionDomain domain) {
        super("postage", null);
        this.jar = jar;
        this.domain = domain;
    }

    /**
     * Starts the agent. {@link CostAgent} calls this by reflection.
     *
     * @return an error message, or null if the program can start
     * @throws ReflectiveOperationException if a class is missing from the agent's jar
     * @throws InvocationTargetException if the agent fails unexpectedly
     */
    static String start(String options, Instrumentation instrumentation) throws ReflectiveOperationException {
        ProtectionDomain domain = AgentLoader.class.getProtectionDomain();
        JarFile jar;
        try {
            jar = new JarFile(file(domain.getCodeSource()));
        } catch (IOException | URISyntaxException e) {
            return "cannot read its own jar: " + e;
        }
        return (String) new AgentLoader(jar, domain)
                .loadClass(START)
                .getMethod("start", String.class, Instrumentation.class)
                .invoke(null, options, instrumentation);
    }

    private static File file(CodeSource source) throws IOException, URISyntaxException {
        if (source == null) {
            throw new IOException("cannot locate its own jar. Start the agent with -javaagent");
        }
        return new File(source.getLocation().toURI());
    }

    /** Saves each of some 400 classes the search in the JDK. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(PACKAGE)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream in = getResourceAsStream(name.replace('.', '/').concat(".class"))) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            // a jar's stream knows the size of its entry
            byte[] classFile = new byte[in.available()];
            int length = in.readNBytes(classFile, 0, classFile.length);
            keep(classFile);
            return defineClass(name, classFile, 0, length, domain);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private synchronized void keep(byte[] classFile) {
        if (classFiles != null) {
            classFiles = new Object[] {classFile, classFiles};
        }
    }

    /** Opens an entry of the agent's jar; returns null if there is no such entry. */
    @Override
    public InputStream getResourceAsStream(String name) {
        ZipEntry entry = jar.getEntry(name);
        if (entry == null) {
            return null;
        }
        try {
            return jar.getInputStream(entry);
        } catch (IOException e) {
            return null;
        }
    }
}
