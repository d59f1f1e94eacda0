package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses fake installations, whose {@code java} is a script that prints what a real one would. */
final class VmCapabilitiesTest {
    private static final String NAMES = "_hashCode\0_getClass\0_clone\0\0method entry point (kind = zerolocals)\0";

    @TempDir
    private Path home;

    private JavaHome java;

    @BeforeEach
    void makeFolders() throws Exception {
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("lib/server"));
        java = new JavaHome(home, 21);
    }

    private void says(String script) throws Exception {
        Path program = Files.writeString(home.resolve("bin/java"), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void aVmThatIsNotHotSpotIsRefusedByName() throws Exception {
        says("echo 'openjdk version \"21.0.4\"'; echo 'Eclipse OpenJ9 VM (build openj9-0.46.1, JRE 21 Linux amd64)'");
        assertThatThrownBy(java::requireHotSpot)
                .isInstanceOf(LaunchException.class)
                .hasMessage("the JDK in " + home
                        + " uses the VM 'Eclipse OpenJ9 VM', but Postage supports only HotSpot. Use --java to"
                        + " choose a HotSpot-based JDK, such as Temurin");
    }

    @Test
    void aHotSpotWhoseLibraryListsNothingIsInterpreted() throws Exception {
        says("echo 'OpenJDK 64-Bit Zero VM (build 21.0.4+7, interpreted mode)'");
        java.requireHotSpot();
        assertThat(Mode.quickest(java)).isEqualTo(Mode.XINT);
        assertThat(Mode.whyNotFast(java)).startsWith("it has none of lib/server/libjvm.so");
    }

    @Test
    void doesNotMistakeAStartupErrorForTheNameOfTheVm() throws Exception {
        says("echo 'Could not reserve enough space for object heap'; exit 1");
        assertThatCode(java::requireHotSpot).doesNotThrowAnyException();
    }

    @Test
    void usesTheInterpreterIfTheJvmRejectsTheIntrinsicNames() throws Exception {
        Files.writeString(home.resolve("lib/server/libjvm.so"), NAMES, StandardCharsets.ISO_8859_1);
        says("echo 'Unrecognized intrinsic detected in DisableIntrinsic: _clone'; exit 1");
        java.requireHotSpot();
        assertThat(Mode.quickest(java)).isEqualTo(Mode.XINT);
        assertThat(Mode.whyNotFast(java))
                .isEqualTo(
                        "it does not start with the flags of fast mode: it printed 'Unrecognized intrinsic detected in"
                                + " DisableIntrinsic: _clone'");
    }

    @Test
    void usesFastModeIfTheJvmAcceptsTheIntrinsicNames() throws Exception {
        Files.writeString(home.resolve("lib/server/libjvm.so"), NAMES, StandardCharsets.ISO_8859_1);
        says("case \"$*\" in *-XX:DisableIntrinsic=_clone,_getClass,_hashCode*) exit 0 ;; *) exit 1 ;; esac");
        assertThat(Mode.quickest(java)).isEqualTo(Mode.FAST);
        assertThat(Mode.FAST.intrinsics(java)).containsExactly("_clone", "_getClass", "_hashCode");
    }
}
