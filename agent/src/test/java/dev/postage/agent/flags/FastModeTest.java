package dev.postage.agent.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FastModeTest {
    private static final int NOT_LISTED = 99;
    private static final String NAMES = "_hashCode\0_getClass\0_dsin\0_datan2\0_fmaD\0_updateBytesCRC32C\0_arraycopy\0"
            + "_Continuation_pin\0_StringBuilder_void\0\0";

    @TempDir
    private Path home;

    /** Writes a library in which the names stand among other octets, and kinds of the interpreter's entries behind them. */
    private void library(String names, String... kinds) throws IOException {
        StringBuilder text = new StringBuilder("\u00ff_getClass\0_hash\u0012" + names + "\0\0");
        for (String kind : kinds) {
            text.append("method entry point (kind = ").append(kind).append(")\0");
        }
        Path folder = Files.createDirectories(home.resolve("lib/server"));
        Files.writeString(folder.resolve("libjvm.so"), text.append("_none\0"), StandardCharsets.ISO_8859_1);
    }

    @Test
    void turnsOffWhatTheInterpreterDoesNotReplaceAsWell() throws Exception {
        library(
                NAMES,
                "zerolocals",
                "getter",
                "java_lang_math_sin",
                "java_lang_math_fmaD",
                "java_util_zip_CRC32_update",
                "java_util_zip_CRC32C_updateBytes",
                "java_lang_Thread_currentThread");
        assertThat(FastMode.of(home, NOT_LISTED).intrinsics())
                .containsExactly("_StringBuilder_void", "_datan2", "_getClass", "_hashCode");
    }

    @Test
    void turnsOffTheOneIntrinsicOfReferenceThatHasBytecode() throws Exception {
        library("_hashCode\0_getClass\0_Reference_get0\0_Reference_reachabilityFence", "zerolocals");
        assertThat(FastMode.of(home, NOT_LISTED).intrinsics())
                .containsExactly("_Reference_reachabilityFence", "_getClass", "_hashCode");
    }

    @Test
    void saysThatAReleaseNeedsALookWhoseInterpreterReplacesSomethingNew() throws Exception {
        library(NAMES, "zerolocals", "java_lang_String_length");
        assertThatThrownBy(() -> FastMode.of(home, NOT_LISTED))
                .isInstanceOf(InterpreterOnlyException.class)
                .hasMessage("its interpreter has an intrinsic that Postage does not know: java_lang_String_length");
    }

    @Test
    void staysWithTheInterpreterWhereThatSaysNothing() throws Exception {
        library(NAMES);
        assertThatThrownBy(() -> FastMode.of(home, NOT_LISTED))
                .hasMessage("its JVM library does not list the interpreter's intrinsics");
    }

    @Test
    void saysThatAnotherVmListsNone() throws Exception {
        assertThatThrownBy(() -> FastMode.of(home, NOT_LISTED))
                .hasMessageStartingWith("it has none of lib/server/libjvm");
        library("");
        assertThatThrownBy(() -> FastMode.of(home, NOT_LISTED)).hasMessage("its JVM library lists no intrinsics");
    }

    /** An update may have more than the one whose names are listed. */
    @Test
    void readsFromThisJvmWhatIsListedForIt() throws Exception {
        int feature = Runtime.version().feature();
        Path running = Path.of(System.getProperty("java.home"));
        List<String> read = FastMode.of(running, NOT_LISTED).intrinsics();
        assertThat(read).hasSizeGreaterThan(300).isSorted();
        if (FastMode.knows(feature)) {
            assertThat(read).containsAll(FastMode.intrinsics(feature)).doesNotContain("_dsin", "_arraycopy");
            assertThat(FastMode.of(running, feature).intrinsics()).isEqualTo(FastMode.intrinsics(feature));
        }
    }

    @Test
    void takesWhatIsListedWhereAnUpdateHasMoreAndWhatIsThereWhereItHasLess() throws Exception {
        List<String> listed = FastMode.intrinsics(17);
        String names = String.join("\0", listed).replace("_hashCode\0", "").replace("_getClass\0", "");
        library("_hashCode\0_getClass\0_new\0" + names, "zerolocals");
        assertThat(FastMode.of(home, 17).intrinsics()).isEqualTo(listed);
        library("_hashCode\0_getClass\0_new\0" + names.replace("_notify\0", ""), "zerolocals");
        assertThat(FastMode.of(home, 17).intrinsics())
                .hasSameSizeAs(listed)
                .contains("_new")
                .doesNotContain("_notify");
    }
}
