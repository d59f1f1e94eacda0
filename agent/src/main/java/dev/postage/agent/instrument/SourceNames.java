package dev.postage.agent.instrument;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Finds the source names of methods that Spock or the Kotlin compiler has renamed. */
final class SourceNames extends ClassVisitor {
    static final String SPOCK_FEATURE = "Lorg/spockframework/runtime/model/FeatureMetadata;";

    private final Map<String, String> names = new HashMap<>();
    private final List<String> kotlinData = new ArrayList<>();
    private final List<String> kotlinStrings = new ArrayList<>();

    private SourceNames() {
        super(Opcodes.ASM9);
    }

    /** The source names by JVM name. */
    static Map<String, String> of(ClassReader reader) {
        SourceNames found = new SourceNames();
        reader.accept(found, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        found.names.putAll(KotlinMetadata.functionNames(found.kotlinData, found.kotlinStrings));
        return found.names;
    }

    @Override
    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        if (!descriptor.equals("Lkotlin/Metadata;")) {
            return null;
        }
        return new AnnotationVisitor(api) {
            @Override
            public AnnotationVisitor visitArray(String element) {
                return element.equals("d1") ? into(kotlinData) : element.equals("d2") ? into(kotlinStrings) : null;
            }
        };
    }

    private AnnotationVisitor into(List<String> values) {
        return new AnnotationVisitor(api) {
            @Override
            public void visit(String element, Object value) {
                values.add(value.toString());
            }
        };
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] exceptions) {
        return new MethodVisitor(api) {
            @Override
            public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
                return descriptor.equals(SPOCK_FEATURE) ? feature(name) : null;
            }
        };
    }

    private AnnotationVisitor feature(String method) {
        return new AnnotationVisitor(api) {
            @Override
            public void visit(String element, Object value) {
                if (element.equals("name")) {
                    names.put(method, value.toString());
                }
            }
        };
    }
}
