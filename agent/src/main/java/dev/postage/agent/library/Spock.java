package dev.postage.agent.library;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Spock renames each feature method and keeps the original name in an annotation. */
final class Spock implements Library {
    private static final String FEATURE_CLASS = "org/spockframework/runtime/model/FeatureMetadata";
    private static final String FEATURE = "L" + FEATURE_CLASS + ";";
    private static final String NAME = "name";

    @Override
    public String name() {
        return "Spock";
    }

    @Override
    public List<String> testAnnotations() {
        return List.of(FEATURE);
    }

    @Override
    public List<RequiredMethod> requiredMethods() {
        return List.of(new RequiredMethod(FEATURE_CLASS, NAME, "features are reported under their JVM names"));
    }

    @Override
    public Map<String, String> sourceNames(ClassReader classFile) {
        FeatureNames features = new FeatureNames();
        classFile.accept(features, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        return features.names;
    }

    private static final class FeatureNames extends ClassVisitor {
        private final Map<String, String> names = new HashMap<>();

        private FeatureNames() {
            super(Opcodes.ASM9);
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] exceptions) {
            return new MethodVisitor(api) {
                @Override
                public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
                    return descriptor.equals(FEATURE) ? feature(name) : null;
                }
            };
        }

        private AnnotationVisitor feature(String method) {
            return new AnnotationVisitor(api) {
                @Override
                public void visit(String element, Object value) {
                    if (element.equals(NAME)) {
                        names.put(method, value.toString());
                    }
                }
            };
        }
    }
}
