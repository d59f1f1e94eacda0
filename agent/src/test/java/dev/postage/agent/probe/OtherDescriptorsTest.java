package dev.postage.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.postage.agent.instrument.ClassInstrumenter;
import dev.postage.agent.instrument.plan.CounterLayout;
import dev.postage.agent.instrument.plan.CountingUnit;
import dev.postage.agent.instrument.plan.SampleDeliveryPoints;
import java.nio.charset.StandardCharsets;
import java.util.List;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Another release or operating system may declare a method that the agent knows with other operands. */
class OtherDescriptorsTest {
    private static final List<String> DESCRIPTORS =
            List.of("()V", "(I)I", "(J)J", "(D)D", "(Ljava/lang/Object;)I", "(IJ)Ljava/lang/Object;", "([I[J)[J");

    private final ClassInstrumenter instrumenter = new ClassInstrumenter(
            SampleDeliveryPoints.none(), CountingUnit.INSTRUCTIONS, CounterLayout.PAGES, true, true, Probes.all());

    @ParameterizedTest
    @CsvSource({
        "sun/nio/ch/PollSelectorImpl, doSelect, processEvents poll",
        "sun/nio/ch/Net, connect, socket0 connect0 accept localPort setIntOption0 sendOOB",
        "sun/nio/ch/SocketDispatcher, blockingRead, read0 write0",
        "sun/nio/fs/UnixFileSystem, copyFile, directCopy bufferedCopy",
        "java/io/FileOutputStream, open, writeBytes",
        "java/nio/file/TempFileHelper, create, generatePath nextLong",
        "java/nio/DirectByteBuffer, create, allocateMemory",
        "java/lang/Thread, join, start start0",
        "java/lang/reflect/Array, create, newArray",
        "java/util/concurrent/ForkJoinPool, awaitNanos, poolSubmit",
        "java/util/concurrent/DelayScheduler, loop, park",
        "java/util/concurrent/locks/StampedLock, tryConvertToReadLock, unlock",
        "java/util/concurrent/locks/ReentrantLock, tryLock, lock",
        "java/util/concurrent/atomic/LongAdder, add, casBase",
        "java/util/zip/CRC32, update, updateBytes0",
        "java/util/zip/CRC32C, update, updateBytes",
        "java/util/zip/Deflater, deflate, deflateBytesBytes",
        "jdk/internal/misc/Unsafe, use, copyMemory0 setMemory0 allocateMemory0 reallocateMemory0 freeMemory0",
        "io/netty/channel/unix/FileDescriptor, use, read writev",
        "io/netty/channel/unix/Socket, use, accept connect recvFrom setTcpNoDelay newSocketStreamFd",
        "io/netty/channel/epoll/Native, use, sendmmsg0 epollWait0"
    })
    void theInstrumentedClassIsValid(String className, String caller, String callees) {
        for (String callee : callees.split(" ", -1)) {
            for (String descriptor : DESCRIPTORS) {
                for (int access : List.of(0, Opcodes.ACC_STATIC)) {
                    assertThatCode(() -> verified(calling(className, caller, access, callee, descriptor)))
                            .as("%s%s with access %d", callee, descriptor, access)
                            .doesNotThrowAnyException();
                }
            }
        }
    }

    @Test
    void ioWithUnknownOperandsMakesItsMetricsUnavailable() {
        assertThat(verified(calling("io/netty/channel/unix/Socket", "use", Opcodes.ACC_STATIC, "send", "()V")))
                .contains("uncountedSockets", "this version of io.netty.channel.unix.Socket.send")
                .doesNotContain("uncountedFiles");
    }

    /** These descriptors are the same in JDK 17, 21 and 25. */
    @ParameterizedTest
    @CsvSource({
        "EPoll, wait, (IJII)I",
        "WEPoll, wait, (JJII)I",
        "KQueue, poll, (IJIJ)I",
        "PollSelectorImpl, poll, (JII)I",
        "WindowsSelectorImpl$SubSelector, poll0, (JI[I[I[IJJ)I"
    })
    void everySelectorReportsItsWaitToTheClock(String className, String method, String descriptor) {
        assertThat(verified(calling("sun/nio/ch/" + className, "use", Opcodes.ACC_STATIC, method, descriptor)))
                .contains("beginsMillis");
    }

    /** Instruments a class and has the JVM verify it. Returns its bytes as text. */
    private String verified(byte[] classFile) {
        String text = new String(instrumenter.instrument(classFile).classFile(), StandardCharsets.ISO_8859_1);
        // only the JDK may define classes in java.*
        String name = new ClassReader(classFile).getClassName();
        byte[] renamed = text.replace(name, "x" + name.substring(1)).getBytes(StandardCharsets.ISO_8859_1);
        assertThat(new Loader().define(renamed).getDeclaredMethods()).isNotEmpty();
        return text;
    }

    /** A class with a method that passes its operands on to a native method. */
    private static byte[] calling(String className, String caller, int access, String callee, String descriptor) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, className, null, "java/lang/Object", null);
        writer.visitMethod(access | Opcodes.ACC_NATIVE, callee, descriptor, null, null);
        MethodVisitor mv = writer.visitMethod(access, caller, descriptor, null, null);
        mv.visitCode();
        int local = 0;
        if (access == 0) {
            mv.visitVarInsn(Opcodes.ALOAD, local++);
        }
        for (Type argument : Type.getArgumentTypes(descriptor)) {
            mv.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), local);
            local += argument.getSize();
        }
        mv.visitMethodInsn(
                access == 0 ? Opcodes.INVOKEVIRTUAL : Opcodes.INVOKESTATIC, className, callee, descriptor, false);
        mv.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        mv.visitMaxs(0, 0);
        return writer.toByteArray();
    }

    private static final class Loader extends ClassLoader {
        Class<?> define(byte[] classFile) {
            return defineClass(null, classFile, 0, classFile.length);
        }
    }
}
