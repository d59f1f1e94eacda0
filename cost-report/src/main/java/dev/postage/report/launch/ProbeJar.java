package dev.postage.report.launch;

import dev.postage.report.code.classes.ClassFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Writes the jar of a small agent, for a JVM that must not have Postage's own. */
public final class ProbeJar {
    private ProbeJar() {}

    /**
     * Writes the jar into a folder, and returns the JVM options that load it.
     *
     * @param classes the binary names of the agent's class, and then of any that it uses; none may have a nested class
     * @throws LaunchException if the jar cannot be written
     */
    public static List<String> options(Path folder, List<String> classes, String argument) throws LaunchException {
        Path jar = folder.resolve("probe.jar");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", classes.getFirst());
        manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
        // where the JDK's classes and every class loader can see it
        manifest.getMainAttributes()
                .putValue("Boot-Class-Path", jar.getFileName().toString());
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            for (String type : classes) {
                String name = ClassFile.pathOf(type);
                try (InputStream in = ProbeJar.class.getResourceAsStream("/" + name)) {
                    out.putNextEntry(new JarEntry(name));
                    in.transferTo(out);
                }
            }
        } catch (IOException e) {
            throw new LaunchException("the file " + jar + " cannot be written: " + e.getMessage());
        }
        // a program on the module path may not require the module that the probes read from
        return List.of("--add-modules=jdk.management", "-javaagent:" + AgentPath.loadable(jar) + "=" + argument);
    }
}
