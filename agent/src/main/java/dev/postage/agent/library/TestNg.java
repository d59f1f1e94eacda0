package dev.postage.agent.library;

import java.util.List;
import java.util.Set;
import net.bytebuddy.jar.asm.Opcodes;

/** TestNG's {@code @Test}. On a class, it applies to all public methods that have no other TestNG annotation. */
final class TestNg implements Library {
    private static final String ANNOTATIONS = "Lorg/testng/annotations/";
    private static final String TEST = ANNOTATIONS + "Test;";

    @Override
    public String name() {
        return "TestNG";
    }

    @Override
    public List<String> testAnnotations() {
        return List.of(TEST);
    }

    @Override
    public boolean isImplicitTest(
            Set<String> classAnnotations, Set<String> methodAnnotations, int access, String name, String descriptor) {
        if (!classAnnotations.contains(TEST)) {
            return false;
        }
        for (String annotation : methodAnnotations) {
            if (annotation.startsWith(ANNOTATIONS)) {
                return false;
            }
        }
        return (access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC)) == Opcodes.ACC_PUBLIC
                && descriptor.endsWith(")V")
                && !name.equals("<init>");
    }

    @Override
    public List<TimeoutRead> timeoutReads() {
        return List.of(
                new TimeoutRead(new ClassPattern("org/testng/internal/MethodHelper"), "getTimeOut"),
                new TimeoutRead(new ClassPattern("org/testng/internal/MethodHelper"), "getInvocationTimeOut"));
    }

    @Override
    public boolean isFailedAssumption(String exception) {
        return exception.equals("org.testng.SkipException");
    }
}
