package dev.postage.report.code.classpath;

import dev.postage.agent.library.handler.HandlerNames;
import dev.postage.agent.library.handler.HandlerShape;
import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.runs.MethodKey;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the methods to suggest as delivery points. */
public final class OutermostMethods {
    private OutermostMethods() {}

    /**
     * The methods that take a message and that none of the others calls. Those that call most of the others come first.
     *
     * @param methods the methods that ran once for each message
     */
    public static List<MethodKey> among(Set<MethodKey> methods, ClassFiles classes) {
        // a lambda has no name to give, and a method without parameters probably waits for the message
        Set<MethodKey> named = methods.stream()
                .filter(method -> !HandlerNames.isBody(method.name())
                        && !method.descriptor().startsWith("()"))
                .collect(Collectors.toSet());
        Set<String> signatures = named.stream().map(OutermostMethods::signature).collect(Collectors.toSet());
        Map<MethodKey, Set<String>> callees = new HashMap<>();
        for (ClassFile file : classes.declaring(named)) {
            for (ClassFile.Call call : file.callsOf(caller -> named.contains(normalised(caller)))) {
                MethodKey caller = normalised(call.caller());
                String callee = signature(call.callee());
                if (!call.byReference() && signatures.contains(callee) && !callee.equals(signature(caller))) {
                    callees.computeIfAbsent(caller, _ -> new HashSet<>()).add(callee);
                }
            }
        }
        Set<String> called = callees.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        return named.stream()
                .filter(method -> !called.contains(signature(method)))
                .filter(method -> HandlerShape.fits(0, method.name(), method.descriptor()))
                .sorted(Comparator.comparingInt((MethodKey method) ->
                                -callees.getOrDefault(method, Set.of()).size())
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Leaves out the class, because a call may reach any override. */
    private static String signature(MethodKey method) {
        return method.name() + method.descriptor();
    }

    private static MethodKey normalised(MethodKey method) {
        return MethodKey.normalised(method.className(), method.name(), method.descriptor());
    }
}
