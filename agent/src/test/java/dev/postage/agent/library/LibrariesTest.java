package dev.postage.agent.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mockito.MockMakers;
import org.springframework.cglib.core.DefaultNamingPolicy;
import org.springframework.cglib.core.SpringNamingPolicy;

/** Checks what the agent knows about each library against the library's jar. */
class LibrariesTest {
    private static final String MESSAGE_COST = "dev/postage/junit/MessageCost";

    static Stream<Named<Library>> libraries() {
        return Libraries.ALL.stream().map(library -> Named.of(library.name(), library));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("libraries")
    void everyClassThatItNamesExists(Library library) {
        Stream<ClassPattern> annotations = Stream.of(library.listenerAnnotations(), library.testAnnotations())
                .flatMap(List::stream)
                .map(descriptor -> descriptor.substring(1, descriptor.length() - 1))
                // this project does not use jqwik, because of its usage terms
                .filter(name -> !name.equals(MESSAGE_COST) && !name.startsWith("net/jqwik/"))
                .map(ClassPattern::new);
        Stream<ClassPattern> others = Stream.of(
                        library.timerClasses(),
                        library.reporterClasses(),
                        library.jarLoaderClasses(),
                        requirements(library).map(RequiredMethod::owner).toList())
                .flatMap(List::stream);

        assertThat(Stream.concat(annotations, others))
                .allSatisfy(pattern -> assertThat(LibraryJars.classes(pattern))
                        .as("%s", pattern)
                        .isNotEmpty());
    }

    /** Its module is built after this one, so there is no jar to look into. */
    @Test
    void recognisesMessageCost() {
        assertThat(Path.of("..", "junit", "src", "main", "java", MESSAGE_COST + ".java"))
                .exists();
        assertThat(Libraries.isTest(Set.of(), Set.of("L" + MESSAGE_COST + ";"), 0, "adds", "()V"))
                .isTrue();
    }

    @Test
    void aRequiredMethodIsInTheRealLibraryAndItsAbsenceIsReported() {
        assertThat(Libraries.ALL.stream().flatMap(LibrariesTest::requirements))
                .isNotEmpty()
                .allSatisfy(method -> {
                    for (String name : LibraryJars.classes(method.owner())) {
                        byte[] real = LibraryJars.classFile(name);
                        assertThat(warnings(true, name, real)).isEmpty();
                        assertThat(warnings(true, name, without(method.name(), real)))
                                .singleElement()
                                .asString()
                                .contains(name.replace('/', '.') + " has no method " + method.name());
                    }
                });
    }

    @Test
    void warnsAboutASeedOnlyIfSeedsAreFixed() {
        String name = "com/fasterxml/jackson/core/sym/ByteQuadsCanonicalizer";
        byte[] changed = without("createRoot", LibraryJars.classFile(name));

        assertThat(warnings(false, name, changed)).isEmpty();
        assertThat(warnings(true, name, changed))
                .containsExactly("Postage does not support this version of Jackson:"
                        + " com.fasterxml.jackson.core.sym.ByteQuadsCanonicalizer has no method createRoot, so its hash"
                        + " seed is not fixed and counts may vary between runs.");
    }

    @Test
    void springBootReadsThePropertyThatTurnsOffBackgroundInitialization() {
        String reader = constants(
                "org/springframework/boot/autoconfigure/preinitialize/BackgroundPreinitializingApplicationListener");

        assertThat(new SpringBoot().startProperties())
                .singleElement()
                .satisfies(property -> assertThat(reader).contains(property.name()));
    }

    @Test
    void kafkasProducerStampsBatchesWithItsOwnClockInterface() {
        String time = "org/apache/kafka/common/utils/Time";

        assertThat(List.of("KafkaProducer", "internals/RecordAccumulator"))
                .map(name -> "org/apache/kafka/clients/producer/" + name)
                .allSatisfy(caller -> {
                    assertThat(constants(caller)).contains(time, "milliseconds");
                    assertThat(Libraries.setsDeadline(caller, time, "milliseconds"))
                            .isTrue();
                });
        assertThat(Libraries.setsDeadline("org/apache/kafka/streams/KafkaStreams", time, "milliseconds"))
                .isFalse();
    }

    @Test
    void aTestNgClassMakesTestsOfItsPublicMethodsExceptConfigurationMethods() {
        Set<String> onClass = Set.of("Lorg/testng/annotations/Test;");
        Set<String> before = Set.of("Lorg/testng/annotations/BeforeMethod;");

        assertThat(Libraries.isTest(onClass, Set.of(), Opcodes.ACC_PUBLIC, "adds", "()V"))
                .isTrue();
        assertThat(Libraries.isTest(onClass, Set.of(), Opcodes.ACC_PRIVATE, "helps", "()V"))
                .isFalse();
        assertThat(Libraries.isTest(onClass, before, Opcodes.ACC_PUBLIC, "setUp", "()V"))
                .isFalse();
    }

    @Test
    void recognisesTheNamesThatLibrariesGiveTheirProxies() {
        assertThat(List.of(
                        SpringNamingPolicy.INSTANCE.getClassName(
                                "shop.Till", "org.springframework.cglib.proxy.Enhancer", "key", name -> false),
                        DefaultNamingPolicy.INSTANCE.getClassName(
                                "shop.Till", "org.springframework.cglib.proxy.Enhancer", "key", name -> false),
                        new ByteBuddy()
                                .subclass(Object.class)
                                .make()
                                .getTypeDescription()
                                .getName(),
                        mock(Runnable.class, withSettings().mockMaker(MockMakers.SUBCLASS))
                                .getClass()
                                .getName()))
                .allMatch(name -> Libraries.isProxy(name.replace('.', '/')));
        assertThat(Libraries.isProxy("shop/Till$Drawer")).isFalse();
    }

    /** Generating a proxy would take a running Hibernate, so this looks for the suffix in the generator's constants. */
    @Test
    void hibernateNamesItsProxiesWithTheKnownSuffix() {
        String suffix = "HibernateProxy";

        assertThat(constants("org/hibernate/proxy/pojo/bytebuddy/ByteBuddyProxyHelper"))
                .contains((char) suffix.length() + suffix);
        assertThat(Libraries.isProxy("shop/Till$" + suffix)).isTrue();
    }

    @Test
    void scalaReachesTheDefaultMethodsOfATraitThroughHelpers() {
        assertThat(constants("scala/collection/IterableOnceOps")).contains("foreach$");
        assertThat(Libraries.isDefaultMethodHelper("foreach$", "foreach")).isTrue();
        assertThat(Libraries.isDefaultMethodHelper("foreach", "foreach")).isFalse();
    }

    private static String constants(String className) {
        return new String(LibraryJars.classFile(className), StandardCharsets.ISO_8859_1);
    }

    private static Stream<RequiredMethod> requirements(Library library) {
        return Stream.concat(
                library.requiredMethods().stream(),
                library.clockSeeds().stream().map(ClockSeed::asRequirement));
    }

    /** The class is inspected twice, as it is when two loaders load it. */
    private static List<String> warnings(boolean fixesSeeds, String className, byte[] classFile) {
        LibraryCheck check = new LibraryCheck(fixesSeeds);
        check.inspect(className, classFile);
        check.inspect(className, classFile);
        return check.warnings();
    }

    private static byte[] without(String method, byte[] classFile) {
        ClassWriter writer = new ClassWriter(0);
        ClassVisitor remover = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                return name.equals(method) ? null : super.visitMethod(access, name, descriptor, signature, exceptions);
            }
        };
        new ClassReader(classFile).accept(remover, 0);
        return writer.toByteArray();
    }
}
