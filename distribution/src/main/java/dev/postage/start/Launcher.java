package dev.postage.start;

import java.io.DataInputStream;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;

/**
 * Starts the command line from libraries that lie in folders of this jar. As an agent the same jar is on the class path of the
 * measured program, where none of these libraries may be found: neither their resources, which have other names there, nor
 * their classes, which do not end with {@code .class}.
 *
 * <p>Compiled for Java 8, so that an older JVM can load it and {@linkplain Relaunch continue on a newer one}.
 *
 * <p>It uses no class data archive. One would save about a tenth of a trivial command's processor time, but it needs
 * an unpacked copy of this jar, creating it costs more than one use saves, and a build server would create it for
 * every job.
 */
public final class Launcher extends ClassLoader {
    /** Names the libraries' jars in the order of a class path, with a {@code :} between two; each is a folder here. */
    static final String CLASS_PATH = "META-INF/postage/class-path";

    /** What a library's {@code .class} is called in this jar. */
    static final String CLASS = ".classdata";

    private static final String MAIN = "dev.postage.report.cli.Main";

    static {
        registerAsParallelCapable();
    }

    private final JarFile jar;
    private final String jarUrl;
    private final List<String> folders = new ArrayList<>();
    private final List<ProtectionDomain> domains = new ArrayList<>();

    /** The library that had the last class, and most likely has the next. */
    private volatile int lastUsed;

    private Launcher(URL location) throws IOException, URISyntaxException {
        super(Launcher.class.getClassLoader());
        jar = new JarFile(new File(location.toURI()));
        jarUrl = "jar:" + location + "!/";
        String classPath = new String(read(jar.getEntry(CLASS_PATH)), StandardCharsets.UTF_8);
        for (String library : classPath.trim().split(":", -1)) {
            String folder = library.replace(".jar", "-jar/");
            folders.add(folder);
            CodeSource source = new CodeSource(new URL(jarUrl + folder), (java.security.cert.Certificate[]) null);
            domains.add(new ProtectionDomain(source, null, this, null));
        }
    }

    /** Runs the command line. The exit code is 1 if there is no JDK that can run it. */
    public static void main(String[] arguments) throws Throwable {
        URL location = Launcher.class.getProtectionDomain().getCodeSource().getLocation();
        if (!PostageJdk.isRecentEnough(System.getProperty("java.specification.version"))) {
            System.exit(continueOnNewerJdk(new File(location.toURI()), arguments));
        }
        Launcher libraries = new Launcher(location);
        Thread.currentThread().setContextClassLoader(libraries);
        try {
            libraries.loadClass(MAIN).getMethod("main", String[].class).invoke(null, (Object)
                    Relaunch.originalArguments(arguments));
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static int continueOnNewerJdk(File jar, String[] arguments) throws IOException, InterruptedException {
        try {
            // unlike the map of all variables, this ignores the case of a name on Windows
            String named = Objects.toString(System.getenv(PostageJdk.VARIABLE), "");
            return Relaunch.run(PostageJdk.find(named, Objects.toString(System.getenv("PATH"), "")), jar, arguments);
        } catch (FileNotFoundException e) {
            System.err.println("postage: " + e.getMessage());
            return 1;
        }
    }

    /** No library has a class of the parent's, so asking that first would only cost an exception for each class. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> type = findLoadedClass(name);
            if (type == null && !name.startsWith("java.")) {
                type = fromLibrary(name);
            }
            return type == null ? getParent().loadClass(name) : type;
        }
    }

    /** Returns null if no library has the class. */
    private Class<?> fromLibrary(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/') + CLASS;
        int first = lastUsed;
        for (int tried = 0; tried < folders.size(); tried++) {
            int library = (first + tried) % folders.size();
            ZipEntry entry = jar.getEntry(folders.get(library) + file);
            if (entry != null) {
                lastUsed = library;
                return define(name, entry, domains.get(library));
            }
        }
        return null;
    }

    private Class<?> define(String name, ZipEntry entry, ProtectionDomain domain) throws ClassNotFoundException {
        try {
            byte[] classFile = read(entry);
            return defineClass(name, classFile, 0, classFile.length, domain);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] read(ZipEntry entry) throws IOException {
        try (InputStream in = jar.getInputStream(entry)) {
            byte[] content = new byte[(int) entry.getSize()];
            new DataInputStream(in).readFully(content);
            return content;
        }
    }

    @Override
    protected URL findResource(String name) {
        List<URL> found = resources(name);
        return found.isEmpty() ? null : found.get(0);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        return Collections.enumeration(resources(name));
    }

    private List<URL> resources(String name) {
        List<URL> found = new ArrayList<>();
        String file = name.endsWith(".class") ? name.substring(0, name.lastIndexOf('.')) + CLASS : name;
        for (String folder : folders) {
            if (jar.getEntry(folder + file) != null) {
                found.add(url(folder + file));
            }
        }
        return found;
    }

    private URL url(String entry) {
        try {
            return new URL(jarUrl + entry);
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }
}
