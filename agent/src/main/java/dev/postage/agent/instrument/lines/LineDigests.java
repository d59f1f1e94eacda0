package dev.postage.agent.instrument.lines;

import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.library.InlinedLines;
import dev.postage.agent.library.LambdaOwners;
import java.util.HashMap;
import java.util.Map;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Computes a digest of the bytecode of each source line of a method. It leaves out what changes when other lines are edited
 * or moved: the indexes of local variables, the targets of jumps, and the numbers of lambdas and anonymous classes.
 */
public final class LineDigests extends MethodVisitor {
    private static final int PRIME = 0x01000193;
    private static final int DIGEST_BITS = 16;

    private final InlinedLines inlined;
    private final LambdaOwners owners;
    private final String method;
    private final Map<String, int[]> hashes = new HashMap<>();
    private int[] hash = new int[1];

    LineDigests(InlinedLines inlined, LambdaOwners owners, String method) {
        super(Opcodes.ASM9);
        this.inlined = inlined;
        this.owners = owners;
        this.method = method;
    }

    /** Whether the method was compiled without line numbers. */
    boolean isEmpty() {
        return hashes.isEmpty();
    }

    /**
     * A site in one of the method's lines.
     *
     * @param lineNumber as the class file has it
     */
    SourceSite site(int lineNumber, String callee) {
        int whole = hashes.get(place(lineNumber))[0];
        int folded = (whole ^ (whole >>> DIGEST_BITS)) & ((1 << DIGEST_BITS) - 1);
        // the extra bit keeps leading zeros
        String digest = Integer.toHexString(folded | (1 << DIGEST_BITS)).substring(1);
        int line = inlined.sourceLine(owners.line(method, lineNumber));
        return new SourceSite(
                inlined.sourceFile(lineNumber), line, digest, LambdaOwners.isAspectJBody(callee) ? "" : callee);
    }

    private String place(int lineNumber) {
        return inlined.sourceFile(lineNumber) + ":" + inlined.sourceLine(lineNumber);
    }

    @Override
    public void visitLineNumber(int lineNumber, Label start) {
        String line = place(lineNumber);
        if (!hashes.containsKey(line)) {
            hashes.put(line, new int[1]);
        }
        hash = hashes.get(line);
    }

    private void add(int value) {
        hash[0] = (hash[0] ^ value) * PRIME + 1;
    }

    private void addName(String name) {
        boolean fromAspectJ =
                LambdaOwners.isAspectJBody(name) || name.startsWith("ajc$tjp_") || name.contains("$AjcClosure");
        boolean numbering = false;
        for (int i = 0; i < name.length(); i++) {
            char next = name.charAt(i);
            numbering = next == '$' || ((numbering || fromAspectJ) && next >= '0' && next <= '9');
            if (!numbering) {
                add(next);
            }
        }
    }

    private void addConstant(Object value) {
        if (value instanceof Handle handle) {
            addName(handle.getName());
        } else if (value instanceof Type type) {
            addName(type.getDescriptor());
        } else if (value instanceof String || value instanceof Number) {
            add(value.hashCode());
        }
    }

    @Override
    public void visitInsn(int opcode) {
        add(opcode);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        add(opcode);
        add(operand);
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        add(opcode);
    }

    @Override
    public void visitIincInsn(int variable, int increment) {
        add(Opcodes.IINC);
        add(increment);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        add(opcode);
        addName(type);
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        add(Opcodes.MULTIANEWARRAY);
        addName(descriptor);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        add(opcode);
        addName(name);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        add(opcode);
        addName(owner);
        addName(name);
        addName(descriptor);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        add(Opcodes.INVOKEDYNAMIC);
        addName(name);
        for (Object argument : arguments) {
            addConstant(argument);
        }
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        // the jump that ends a loop or a branch belongs to whichever line happens to be the last one in it
        if (opcode != Opcodes.GOTO) {
            add(opcode);
        }
    }

    @Override
    public void visitLdcInsn(Object value) {
        add(Opcodes.LDC);
        addConstant(value);
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label dflt, Label... labels) {
        add(Opcodes.TABLESWITCH);
    }

    @Override
    public void visitLookupSwitchInsn(Label dflt, int[] keys, Label[] labels) {
        add(Opcodes.LOOKUPSWITCH);
    }
}
