package dev.postage.agent.collect.classes;

import dev.postage.agent.boot.PostageHandlers;
import dev.postage.agent.boot.PostageJdkHooks;
import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.OwnResource;
import dev.postage.agent.library.IndirectTests;
import dev.postage.agent.library.handler.HandlerNames;
import dev.postage.agent.library.handler.WatchedCode;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Remembers the folder or jar from which each class was loaded, by class number. Thread-safe. */
public final class ClassOrigins {
    /** The other files in those folders and jars. */
    public final OwnResources resources = new OwnResources();

    private final Map<String, CodeLocation> byPath = new HashMap<>();
    private final List<CodeLocation> locations = new ArrayList<>();
    private final IndirectTests indirectTests = new IndirectTests();
    private final Map<Integer, byte[]> lambdas = new HashMap<>();
    private CodeLocation[] byClass = new CodeLocation[0];
    private String[] names = new String[0];
    private final Set<Integer> callbacks = new HashSet<>();
    private final WatchedCode watched;
    private final List<String> scaffolding;

    /**
     * @param watched is told about the project's main classes
     * @param scaffolding the absolute paths of the folders and jars that only support the tests
     */
    public ClassOrigins(WatchedCode watched, List<String> scaffolding) {
        this.watched = watched;
        this.scaffolding = scaffolding;
    }

    /** To be called before a class is instrumented. The domain may be null. */
    public void loading(String className, ProtectionDomain domain) {
        CodeSource source = domain == null ? null : domain.getCodeSource();
        if (source != null
                && source.getLocation() != null
                && source.getLocation().getProtocol().equals("file")) {
            CodeLocation location = new CodeLocation(0, source.getLocation());
            if (location.own && !location.holdsTests()) {
                watched.addFromProject(className);
            }
        }
    }

    /** Whether a handler has created this lambda or anonymous class. Handlers exist before their requests. */
    public synchronized boolean isCallback(int classNumber) {
        return callbacks.contains(classNumber);
    }

    /**
     * Records a class, unless it is from the JDK or from no file.
     *
     * @param className internal name with slashes
     */
    public void add(int classNumber, String className, ProtectionDomain domain) {
        URL url = fileOf(className, domain);
        if (url != null) {
            add(classNumber, className, url);
        }
    }

    /** Whether a class is from the project's main code, judging by the name of its folder or jar. */
    public static boolean isMainCode(String className, ProtectionDomain domain) {
        return isOwn(className, domain, false);
    }

    /** Whether a class is from the project's tests, judging by the name of its folder or jar. */
    public static boolean isTestCode(String className, ProtectionDomain domain) {
        return isOwn(className, domain, true);
    }

    /** Whether a class is from a module that only supports the tests, whatever its folder is called. */
    public boolean isScaffolding(String className, ProtectionDomain domain) {
        URL url = domain == null || scaffolding.isEmpty() ? null : fileOf(className, domain);
        return url != null
                && scaffolding.contains(new CodeLocation(0, url).file().getPath());
    }

    private static boolean isOwn(String className, ProtectionDomain domain, boolean ofTests) {
        URL url = domain == null ? null : fileOf(className, domain);
        CodeLocation location = url == null ? null : new CodeLocation(0, url);
        return location != null && location.own && location.holdsTests() == ofTests;
    }

    /** Null for a class from the JDK or from no file. */
    private static URL fileOf(String className, ProtectionDomain domain) {
        CodeSource source = domain.getCodeSource();
        URL url = source == null ? null : source.getLocation();
        if (url == null || url.getProtocol().equals("quarkus")) {
            url = classPathFolderOf(className);
        }
        return url != null && url.getProtocol().equals("file") ? url : null;
    }

    /** Records the class that the JVM has generated for a lambda, which has no file. */
    public synchronized void addLambda(int classNumber, byte[] classFile) {
        lambdas.put(classNumber, classFile);
        if (PostageHandlers.isHandling()) {
            callbacks.add(classNumber);
        }
    }

    /** Null unless the class is such a lambda. */
    public synchronized byte[] lambda(int classNumber) {
        return lambdas.get(classNumber);
    }

    /** Marks the {@link IndirectTests} of a class from a build's compiled tests. A security manager must not see the files being read. */
    @SuppressWarnings("removal")
    public byte[] withTestsMarked(byte[] classFile, ProtectionDomain domain) {
        CodeSource source = domain == null ? null : domain.getCodeSource();
        if (source == null || source.getLocation() == null || System.getSecurityManager() != null) {
            return classFile;
        }
        CodeLocation location = new CodeLocation(0, source.getLocation());
        return location.holdsTests() ? indirectTests.mark(classFile, location.file()) : classFile;
    }

    /** A loader that rewrites classes, as Quarkus's does, may not say where it found them. Null if no folder has the class. */
    private static URL classPathFolderOf(String className) {
        try {
            String path = System.getProperty("java.class.path", "").concat(File.pathSeparator);
            for (int start = 0; start < path.length(); ) {
                String entry = path.substring(start, path.indexOf(File.pathSeparatorChar, start));
                if (!entry.endsWith(".jar") && new File(entry, className.concat(".class")).isFile()) {
                    return new File(entry).toURI().toURL();
                }
                start += entry.length() + 1;
            }
            return null;
        } catch (MalformedURLException | SecurityException e) {
            return null;
        }
    }

    private synchronized void add(int classNumber, String className, URL url) {
        CodeLocation location = byPath.get(url.getPath());
        if (location == null) {
            location = new CodeLocation(locations.size(), url);
            locations.add(location);
            byPath.put(url.getPath(), location);
        }
        if (classNumber >= byClass.length) {
            byClass = Arrays.copyOf(byClass, 2 * classNumber + 1);
            names = Arrays.copyOf(names, byClass.length);
        }
        byClass[classNumber] = location;
        names[classNumber] = className;
        if (location.own && PostageHandlers.isHandling() && HandlerNames.isAnonymous(className)) {
            callbacks.add(classNumber);
        }
    }

    /** Null if the class has none. */
    public synchronized CodeLocation of(int classNumber) {
        return classNumber >= 0 && classNumber < byClass.length ? byClass[classNumber] : null;
    }

    public synchronized CodeLocation numbered(int location) {
        return locations.get(location);
    }

    /** Reads the project's own classes that have been loaded so far. */
    public List<CodeCounts.ClassFile> ownClassFiles() {
        List<CodeCounts.ClassFile> files = new ArrayList<>();
        // without the lock, because reading loads classes
        for (CodeLocation location : locations()) {
            if (location.own) {
                boolean ofTests = location.holdsTests();
                for (byte[] bytes : location.classFiles(topLevelClasses(location))) {
                    files.add(new CodeCounts.ClassFile(ofTests, bytes));
                }
            }
        }
        return files;
    }

    /** Lists the project's main resources; empty if they are not tracked or cannot be read. */
    public Optional<List<OwnResource>> ownResources() {
        return PostageJdkHooks.notesFiles ? resources.list(locations()) : Optional.empty();
    }

    private synchronized CodeLocation[] locations() {
        return locations.toArray(new CodeLocation[0]);
    }

    private synchronized Set<String> topLevelClasses(CodeLocation location) {
        Set<String> found = new HashSet<>();
        for (int i = 0; i < byClass.length; i++) {
            if (byClass[i] == location) {
                found.add(CodeLocation.topLevel(names[i]));
                // even if it was not loaded, so that a missing file means that the package has no annotations
                found.add(names[i].substring(0, names[i].lastIndexOf('/') + 1).concat("package-info"));
            }
        }
        return found;
    }
}
