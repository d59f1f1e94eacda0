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
        return ENTRY.equals(entryOf(file));
    }

    /** The class with the agent's {@code premain}; empty if there is none, or the file cannot be read. */
    static String entryOf(String file) {
        try (JarFile jar = new JarFile(file)) {
            Manifest manifest = jar.getManifest();
            String entry =
                    manifest == null ? null : manifest.getMainAttributes().getValue("Premain-Class");
            return entry == null ? "" : entry;
        } catch (IOException e) {
            return "";
        }
    }
}
