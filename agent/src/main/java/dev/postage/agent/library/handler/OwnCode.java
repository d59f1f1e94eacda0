package dev.postage.agent.library.handler;

import dev.postage.agent.library.ClassPrefixes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/** The classes that the program's authors wrote, in which handlers are looked for. Immutable. */
public final class OwnCode {

    /** Main classes that run someone else's code. In a test runner, the suite gate accounts for the work of other threads instead. */
    private static final ClassPrefixes LAUNCHERS = new ClassPrefixes(List.of(
            "clojure",
            "com.intellij",
            "io.ktor",
            "io.quarkus",
            "io.vertx",
            "jdk",
            "org.apache.camel",
            "org.apache.catalina",
            "org.apache.maven",
            "org.apache.tools",
            "org.codehaus",
            "org.eclipse.jdt",
            "org.eclipse.jetty",
            "org.gradle",
            "org.jboss",
            "org.junit",
            "org.openjdk",
            "org.springframework",
            "org.testng",
            "sbt",
            "worker.org.gradle"));

    /** Parts of the names of what others put in the program's packages: generated proxies and invokers, and relocated libraries. */
    private static final String[] FOREIGN = {
        "/$", "$$", "$ByteBuddy", "$Hibernate", "_ClientProxy", "_Subclass",
        "/com/fasterxml/", "/com/google/", "/io/netty/", "/org/apache/", "/org/eclipse/", "/shaded/"
    };

    private final ClassPrefixes classes;

    private OwnCode(List<String> names) {
        classes = new ClassPrefixes(names);
    }

    /**
     * The own code of this JVM.
     *
     * @param named its packages and classes; if there are none, it is the organisation of the main class
     * @return empty if it is unknown
     */
    public static Optional<OwnCode> of(List<String> named) {
        return named.isEmpty() ? around(mainClass()) : Optional.of(new OwnCode(named));
    }

    /** @param mainClass a binary name; empty if it is unknown */
    static Optional<OwnCode> around(String mainClass) {
        if (mainClass.isEmpty() || LAUNCHERS.contains(mainClass.replace('.', '/'))) {
            return Optional.empty();
        }
        String organisation = ClassPrefixes.organisation(mainClass);
        return Optional.of(new OwnCode(List.of(organisation.isEmpty() ? ClassPrefixes.UNNAMED_PACKAGE : organisation)));
    }

    private static String mainClass() {
        String command = System.getProperty("sun.java.command", "").concat(" ");
        String classPath = System.getProperty("java.class.path", "");
        if (classPath.indexOf('.') >= 0 && command.startsWith(classPath.concat(" "))) {
            return mainClassOf(classPath);
        }
        String first = command.substring(0, command.indexOf(' '));
        // a module's name comes before a slash
        return first.substring(first.indexOf('/') + 1);
    }

    private static String mainClassOf(String jar) {
        try (JarFile file = new JarFile(jar, false)) {
            Manifest manifest = file.getManifest();
            Attributes entries = manifest == null ? new Attributes() : manifest.getMainAttributes();
            // Spring Boot's launcher is the main class, and names the program's
            String start = entries.getValue("Start-Class");
            String main = start == null ? entries.getValue(Attributes.Name.MAIN_CLASS) : start;
            return main == null ? "" : main.trim();
        } catch (IOException e) {
            return "";
        }
    }

    /** Whether the class with this internal name is own code. A lambda's class is if the class around the lambda is. */
    public boolean contains(String className) {
        String written = HandlerNames.withoutLambda(className);
        return classes.contains(written) && !isForeign(written);
    }

    /** Whether the class with this internal name was generated or relocated, and so is not own code in any package. */
    public static boolean isForeign(String className) {
        for (String part : FOREIGN) {
            if (className.contains(part)) {
                return true;
            }
        }
        return className.startsWith("$");
    }
}
