package dev.postage.agent.library.handler;

import java.util.List;
import java.util.Set;
import net.bytebuddy.jar.asm.Opcodes;

/** Decides from its declaration whether a method could be a handler. Only such methods are watched. */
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

    /** Parts of the names of the annotations that make a route of a method that looks like a getter. */
    private static final List<String> ROUTE_ANNOTATIONS =
            List.of("/Get;", "$Get;", "GET", "Endpoint", "Handle", "Mapping", "Path", "Post", "Query", "Route");

    private HandlerShape() {}

    /** Whether a router could call the method. With an annotation, it may have any name and parameters. */
    public static boolean fitsInRequest(int access, String name, String descriptor, Set<String> annotations) {
        if ((access & Opcodes.ACC_BRIDGE) != 0 || name.startsWith("<")) {
            return false;
        }
        boolean accessor = isSetter(name, descriptor)
                || (descriptor.startsWith("()") && (hasPrefix(name, "get") || hasPrefix(name, "is")));
        for (String annotation : annotations) {
            if (accessor ? isRoute(annotation) : !annotation.contains("Null")) {
                return true;
            }
        }
        return fits(access, name, descriptor)
                || ((access & NEVER_CALLED_BACK) == 0 && (name.equals("get") || name.equals("handle")));
    }

    private static boolean isRoute(String annotation) {
        for (String part : ROUTE_ANNOTATIONS) {
            if (annotation.contains(part)) {
                return true;
            }
        }
        return false;
    }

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
