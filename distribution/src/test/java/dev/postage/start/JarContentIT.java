package dev.postage.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What a measured program finds on its class path besides its own. */
class JarContentIT {
    private static final Path AGENT = Path.of("..", "agent", "target", "postage-agent.jar");
    private static final String INSIDE = "META-INF/postage/";

    @Test
    void showsNothingButTheAgentTheLauncherAndLicences() throws IOException {
        assertThat(names(PostageJar.BUILT))
                .filteredOn(name -> !name.startsWith(INSIDE))
                .isNotEmpty()
                .allMatch(name ->
                        name.matches("dev/postage/(agent|jmh|replay|timing|start)/.*|java/lang/Postage\\w+\\.class"
                                + "|META-INF/(MANIFEST\\.MF|LICENSE|NOTICE|licenses/ASM|jpms\\.args)"));
    }

    @Test
    void hidesClassesOfLibrariesFromThoseWhoLookForClassFiles() throws IOException {
        List<String> inside = names(PostageJar.BUILT);
        inside.removeIf(name -> !name.startsWith(INSIDE));
        assertThat(inside).noneMatch(name -> name.endsWith(".class")).anyMatch(name -> name.endsWith(Launcher.CLASS));
    }

    @Test
    void holdsEveryFileOfTheAgent() throws IOException {
        List<String> agent = names(AGENT);
        agent.removeIf(name -> name.startsWith("META-INF/maven/"));
        assertThat(names(PostageJar.BUILT)).containsAll(agent);
    }

    @Test
    void startsAsTheSameAgent() throws IOException {
        assertThat(manifest(PostageJar.BUILT)).containsAllEntriesOf(agentEntries());
    }

    private static Map<String, String> agentEntries() throws IOException {
        Map<String, String> entries = manifest(AGENT);
        entries.keySet().retainAll(List.of("Premain-Class", "Can-Redefine-Classes", "Can-Retransform-Classes"));
        assertThat(entries).hasSize(3);
        return entries;
    }

    @Test
    void holdsEachLibraryOfItsClassPathWithItsLicence() throws IOException {
        try (JarFile jar = new JarFile(PostageJar.BUILT.toFile())) {
            String classPath = new String(
                    jar.getInputStream(jar.getEntry(Launcher.CLASS_PATH)).readAllBytes(), StandardCharsets.UTF_8);
            assertThat(classPath.split(":", -1))
                    .hasSizeGreaterThan(10)
                    .allSatisfy(library -> assertThat(jar.getEntry(library.replace(".jar", "-jar/")))
                            .as(library)
                            .isNotNull());
        }
        assertThat(names(PostageJar.BUILT))
                .contains(INSIDE + "licenses/jline.txt")
                .anyMatch(name -> name.matches(INSIDE + "jackson-core-.*/META-INF/NOTICE"))
                .anyMatch(name -> name.matches(INSIDE + "maven-artifact-.*/META-INF/LICENSE"))
                .anyMatch(name -> name.matches(INSIDE + "maven-artifact-.*/META-INF/NOTICE"));
    }

    private static List<String> names(Path file) throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            return jar.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(JarEntry::getName)
                    .collect(Collectors.toList());
        }
    }

    private static Map<String, String> manifest(Path file) throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            return jar.getManifest().getMainAttributes().entrySet().stream()
                    .collect(Collectors.toMap(
                            entry -> entry.getKey().toString(),
                            entry -> entry.getValue().toString()));
        }
    }
}
