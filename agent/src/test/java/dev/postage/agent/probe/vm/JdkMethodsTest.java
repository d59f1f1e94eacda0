package dev.postage.agent.probe.vm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.determinism.ConstantPatcher;
import dev.postage.agent.it.TestJdk;
import dev.postage.agent.sites.BuiltInMetric;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The methods that the agent names exist in each JDK. */
@Tag("ci")
@ParameterizedClass(name = "JDK {0}")
@MethodSource("dev.postage.agent.probe.vm.JdkNativesTest#releases")
final class JdkMethodsTest {
    /** For a part of a method's name, the first tested release that has the method. */
    private static final Map<String, Integer> SINCE = Map.ofEntries(
            Map.entry("#vectorizedHashCode", 21),
            Map.entry("#implGCMCrypt0", 21),
            Map.entry("#processMultipleBlocks", 21),
            Map.entry("#poolSubmit", 21),
            Map.entry("ThreadPerTaskExecutor#", 21),
            Map.entry("#inheritScopedValueBindings", 21),
            Map.entry("#clearReferences", 21),
            Map.entry("#stat2", 21),
            Map.entry("DelayScheduler#", 25),
            Map.entry("#scheduleDelayedTask", 25),
            Map.entry("#fchmodat", 25),
            Map.entry("#utimensat", 25),
            Map.entry("#fstatat2", 27),
            Map.entry("BufferCleaner", 27));

    /** The methods that the agent watches or patches for other purposes than a metric. */
    private static final List<String> HOOKS = List.of(
            "java/io/FileInputStream#open(Ljava/lang/String;)V",
            "java/io/RandomAccessFile#open(Ljava/lang/String;I)V",
            "java/lang/Class#initClassName",
            "java/lang/Shutdown#add",
            "java/lang/StringUTF16#toBytes([CII)[B",
            "java/lang/Thread#clearReferences()V",
            "java/lang/Thread#exit()V",
            "java/lang/invoke/MethodHandleImpl#isCompileConstant",
            "java/lang/ref/Finalizer$FinalizerThread#run",
            "java/lang/ref/ReferenceQueue#enqueue",
            "java/lang/reflect/Array#multiNewArray",
            "java/lang/reflect/Array#newArray",
            "java/nio/BufferCleaner$CleaningRunnable#run",
            "java/util/TimerThread#mainLoop",
            "java/util/concurrent/ForkJoinPool#runWorker",
            "jdk/internal/misc/Unsafe#allocateUninitializedArray0",
            "jdk/internal/misc/VM#initLevel()I",
            "jdk/internal/module/Modules#transformedByAgent",
            "jdk/internal/ref/CleanerImpl#run",
            "jdk/internal/reflect/Reflection#filterMethods",
            "sun/nio/ch/SelectorImpl#lockAndDoSelect");

    private final TestJdk jdk;
    private FileSystem image;

    JdkMethodsTest(int release) {
        jdk = TestJdk.of(release);
    }

    @BeforeEach
    void openImage() throws IOException {
        image = FileSystems.newFileSystem(
                URI.create("jrt:/"), Map.of("java.home", jdk.home().toString()));
    }

    @AfterEach
    void closeImage() throws IOException {
        image.close();
    }

    @Test
    void hasTheMethodsOfFormulasAndProbes() {
        JdkMethodCheck check = new JdkMethodCheck(jdk.feature(), true);
        List<List<String>> required = Stream.of(BuiltInMetric.values())
                .flatMap(metric -> check.required(metric).stream())
                .distinct()
                .toList();

        assertThat(required).hasSizeGreaterThan(150);
        assertThat(required.stream().filter(methods -> methods.stream().allMatch(this::isMissing)))
                .isEmpty();
    }

    @Test
    void hasOnlyOneNameOfARenamedIntrinsic() {
        assertThat(new IntrinsicFormulas(jdk.feature()).required)
                .filteredOn(methods -> !methods.get(0).contains("#sort("))
                .allMatch(methods -> methods.stream().filter(this::exists).count() <= 1);
    }

    @Test
    void hasTheMethodsOfHooks() {
        assertThat(HOOKS).noneMatch(this::isMissing);
    }

    @Test
    void readsItsSeedsWhereTheyArePatched() {
        assertThat(List.of(
                        "java/util/ImmutableCollections$SetN$SetNIterator",
                        "java/util/ImmutableCollections$MapN$MapNIterator",
                        "java/util/Random",
                        "java/util/concurrent/ThreadLocalRandom",
                        "jdk/internal/util/random/RandomSupport",
                        "sun/security/provider/NativePRNG$RandomIO"))
                .allSatisfy(name -> assertThat(ConstantPatcher.on().patch(name, classFile(name)))
                        .isNotEqualTo(classFile(name)));
    }

    private boolean isMissing(String method) {
        return !exists(method)
                && !(jdk.feature() == 17 && exists(nameOn17(method)))
                && SINCE.entrySet().stream()
                        .noneMatch(since -> method.contains(since.getKey()) && jdk.feature() < since.getValue());
    }

    /** The probe for I/O knows these older names too. */
    private static String nameOn17(String method) {
        return method.replace("UnixFileDispatcherImpl", "FileDispatcherImpl")
                .replace("SocketDispatcher#write", "FileDispatcherImpl#write")
                .replace("fs/UnixFileSystem", "fs/UnixCopyFile")
                .replaceAll("#(direct|buffered)Copy", "#transfer")
                .replaceAll("(RandomAccessFile#.*Bytes)0", "$1");
    }

    private boolean exists(String method) {
        byte[] classFile = classFile(method.substring(0, method.indexOf('#')));
        return classFile.length > 0 && JdkMethodCheck.declares(classFile, method);
    }

    private byte[] classFile(String name) {
        Path file = image.getPath("modules", "java.base", name + ".class");
        try {
            return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
