package dev.postage.agent.determinism;

import java.util.List;

/**
 * Replaces nondeterministic values with constants in the methods of one class.
 *
 * @param name the entry in the fingerprint's {@code pinned} list
 * @param className the class's internal name, or {@code *} followed by the end of it; nested classes are included
 * @param method name of the method; {@link #ANY} for all
 * @param sources the instructions to replace
 */
record ConstantPatch(String name, String className, String method, List<Source> sources) {
    static final String ANY = "*";

    ConstantPatch {
        sources = List.copyOf(sources);
    }

    boolean appliesTo(String internalName) {
        int dollar = internalName.indexOf('$');
        String outermost = dollar < 0 ? internalName : internalName.substring(0, dollar);
        return className.startsWith(ANY)
                ? outermost.endsWith(className.substring(ANY.length()))
                : outermost.equals(className) || internalName.equals(className);
    }

    boolean appliesToMethod(String methodName) {
        return method.equals(ANY) || method.equals(methodName);
    }

    /**
     * An instruction without operands: a read of a static field, or a call of a static native method.
     *
     * @param owner internal name of the class that has the member
     * @param member field or method
     * @param descriptor of the member
     * @param constant the value to push instead: a {@code Long} or an {@code Integer}, matching the descriptor
     */
    record Source(String owner, String member, String descriptor, Object constant) {
        boolean is(String otherOwner, String otherMember, String otherDescriptor) {
            return member.equals(otherMember) && descriptor.equals(otherDescriptor) && owner.equals(otherOwner);
        }
    }
}
