package dev.postage.agent.library.handler;

import java.util.List;
import net.bytebuddy.jar.asm.Opcodes;

/** Tells from its declaration whether a method could be a handler. Only such methods are watched. */
public final class HandlerShape {

    private static final int NEVER_CALLED_BACK = Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE | Opcodes.ACC_BRIDGE;

    /** Callbacks that compare, convert or construct something for their caller, and the inner workings of coroutines. */
    private static final List<String> HELPERS = List.of(
            "<init>",
            "compare",
            "compareTo",
            "convert",
            "create",
            "decode",
            "deserialize",
            "encode",
            "equals",
            "format",
            "invokeSuspend",
            "newThread",
            "read",
            "serialize",
            "test",
            "write");

    /** Netty's callbacks around the messages of a connection. A client that connects for each message would keep them all in step. */
    private static final List<String> CONNECTION_EVENTS = List.of(
            "channelActive",
            "channelInactive",
            "channelReadComplete",
            "channelRegistered",
            "channelUnregistered",
            "handlerAdded",
            "handlerRemoved",
            "initChannel");

    private HandlerShape() {}

    /** Whether the method could be one, if a library knows of it through a supertype or an annotation. */
    public static boolean fits(int access, String name, String descriptor) {
        if ((access & NEVER_CALLED_BACK) != 0
                || HELPERS.contains(name)
                || CONNECTION_EVENTS.contains(name)
                || isSetter(name, descriptor)) {
            return false;
        }
        return descriptor.startsWith("()") ? isTask(name) : !descriptor.startsWith("(Ljava/lang/Throwable;");
    }

    /** Whether a method of this name that takes no message is the body of a task, which brings its message along. */
    private static boolean isTask(String name) {
        return name.equals("run") || name.equals("call");
    }

    private static boolean isSetter(String name, String descriptor) {
        return hasPrefix(name, "set") && descriptor.endsWith(")V");
    }

    /** Whether libraries typically give this name to the callback for a message. */
    static boolean isNamedLikeOne(String name) {
        return hasPrefix(name, "on")
                || name.startsWith("handle")
                || name.startsWith("receive")
                || name.startsWith("consume")
                || name.startsWith("message");
    }

    private static boolean hasPrefix(String name, String prefix) {
        return name.length() > prefix.length()
                && name.startsWith(prefix)
                && Character.isUpperCase(name.charAt(prefix.length()));
    }
}
