package dev.postage.report.cost.code.loops;

import dev.postage.report.cost.code.classes.MainCode;
import java.util.Optional;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * A loop over items on a recorded call path.
 *
 * @param at the start of a loop, or the call that is given a function
 * @param item what gets each item; empty if the next frame has it as its last parameter
 */
record PathLoop(MainCode.Method method, AbstractInsnNode at, Optional<AbstractInsnNode> item) {}
