package dev.postage.agent.collect.process;

import java.io.IOException;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/** Recognises this agent's jar by its manifest, because users may rename the file. */
final class AgentJarDetector {
    private static final String ENTRY = "dev.postage.agent.CostAgent";

    private AgentJarDetector() {}

    /** Whether the file is a jar of this agent; false if it cannot be read. */
    static boolean is(String file) {
        try (JarFile jar = new JarFile(file)) {
            Manifest manifest = jar.getManifest();
            return manifest != null && ENTRY.equals(manifest.getMainAttributes().getValue("Premain-Class"));
        } catch (IOException e) {
            return false;
        }
    }
}
