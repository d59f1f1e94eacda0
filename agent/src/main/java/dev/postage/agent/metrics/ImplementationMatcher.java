package dev.postage.agent.metrics;

import dev.postage.agent.boot.PostageCallMatcher;
import dev.postage.agent.boot.PostageMethodCalls;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

/** Works out which methods of a receiver implement the named method, from its supertypes and their bridge methods. */
final class ImplementationMatcher extends PostageCallMatcher {
    private final NamedMethod named;
    private final MethodIndex index;

    ImplementationMatcher(NamedMethod named, MethodIndex index) {
        this.named = named;
        this.index = index;
    }

    /**
     * Registers this matcher. The metric cannot do so itself, because its class is verified while the options are
     * parsed, before the boot classes exist.
     */
    void register(int metric) {
        PostageMethodCalls.register(metric, this);
    }

    @Override
    protected boolean implementsNamedMethod(Class<?> receiver, String descriptor) {
        return descriptors(receiver).contains(descriptor);
    }

    @Override
    protected boolean isNamedMethod(Object receiver, Object reflected) {
        Method method = (Method) reflected;
        if (!method.getName().equals(named.name())) {
            return false;
        }
        return named.isClass(ClassHierarchy.name(method.getDeclaringClass()))
                || (receiver != null && implementsNamedMethod(receiver.getClass(), descriptor(method)));
    }

    private static String descriptor(Method method) {
        StringBuilder descriptor = new StringBuilder("(");
        for (Class<?> parameter : method.getParameterTypes()) {
            descriptor.append(ClassHierarchy.descriptor(parameter));
        }
        return descriptor
                .append(')')
                .append(ClassHierarchy.descriptor(method.getReturnType()))
                .toString();
    }

    /** The descriptors under which the class implements the named method; empty unless it is a subtype of the named class. */
    List<String> descriptors(Class<?> receiver) {
        List<Class<?>> hierarchy = ClassHierarchy.of(receiver);
        List<String> descriptors = new ArrayList<>();
        for (Class<?> type : hierarchy) {
            if (named.isClass(ClassHierarchy.name(type))) {
                addVirtualMethods(type, descriptors);
            }
        }
        // a generic or covariant implementation has another descriptor, to which a bridge leads
        for (int i = 0; i < descriptors.size(); i++) {
            addBridgeTargets(hierarchy, descriptors.get(i), descriptors);
        }
        return descriptors;
    }

    private void addVirtualMethods(Class<?> namedClass, List<String> descriptors) {
        for (Class<?> type : ClassHierarchy.of(namedClass)) {
            for (DeclaredMethod method : index.declaredBy(type)) {
                if (method.isVirtual()) {
                    addNew(descriptors, method.descriptor());
                }
            }
        }
    }

    private void addBridgeTargets(List<Class<?>> hierarchy, String bridge, List<String> descriptors) {
        for (Class<?> type : hierarchy) {
            for (DeclaredMethod method : index.declaredBy(type)) {
                if (method.bridge() && method.descriptor().equals(bridge)) {
                    addNew(descriptors, method.forwardsTo());
                }
            }
        }
    }

    private static void addNew(List<String> descriptors, String descriptor) {
        if (!descriptors.contains(descriptor)) {
            descriptors.add(descriptor);
        }
    }
}
