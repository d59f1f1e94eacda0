package dev.postage.report.cost.code.loops;

import dev.postage.agent.counts.ReadPath;
import dev.postage.report.cost.code.classes.MainCode;
import java.util.Optional;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * A step of a recorded call path, with its code.
 *
 * @param call empty if code outside the project has run the stream
 */
record PathFrame(ReadPath.Step step, MainCode.Method method, Optional<AbstractInsnNode> call) {}
