package dev.postage.agent.collect;

import java.io.IOException;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/** Tells this agent's jar from those of others by what the jar says: its user may have given it any name. */
final class AgentJarDetector {
    private static final String ENTRY = "dev.postage.agent.CostAgent";

    private AgentJarDetector() {}

    /** Whether the file is a jar of this agent; one that cannot be read is none. */
    static boolean is(String file) {
        try (JarFile jar = new JarFile(file)) {
            Manifest manifest = jar.getManifest();
            return manifest != null && ENTRY.equals(manifest.getMainAttributes().getValue("Premain-Class"));
        } catch (IOException e) {
            return false;
        }
    }
}
