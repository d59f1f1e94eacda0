package dev.postage.report.code.tests;

import dev.postage.report.code.classes.CompiledClass;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.tree.MethodInsnNode;

/** A kind of source from which test code may take other data in every run. */
public enum RandomData {
    /** The sources that the agent can give fixed seeds. */
    SEEDABLE(
            List.of(
                    "net/jqwik/api/ForAll",
                    "io/kotest/property/",
                    "org/instancio/",
                    "net/datafaker/",
                    "kotlin/random/Random$Default",
                    "java/util/concurrent/ThreadLocalRandom"),
            "java/util/(Splittable)?Random\\.<init>\\(\\)V|java/lang/(Strict)?Math\\.random\\(\\)D"
                    + "|java/util/Collections\\.shuffle\\(Ljava/util/List;\\)V"
                    + "|java/util/random/\\S+\\.(getDefault|of)\\(.*"),

    /** The sources whose seeds the agent leaves alone. */
    UNSEEDABLE(
            List.of("java/security/SecureRandom", "randomUUID", "RandomStringUtils"),
            "java/lang/System\\.(nanoTime|currentTimeMillis)\\(\\)J|java/time/\\w+\\.now\\(\\).*");

    /** Spares most classes from being parsed. */
    private static final List<String> MAY_CALL =
            List.of("andom", "shuffle", "nanoTime", "currentTimeMillis", "java/time/");

    /** Plain texts, because a pattern takes half a second to search the classes of a large suite. */
    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> names;

    private final Pattern calls;

    RandomData(List<String> names, String calls) {
        this.names = names;
        this.calls = Pattern.compile(calls);
    }

    /** The top-level test classes that use such a source, also in a nested class. */
    public Set<String> usersAmong(List<CompiledClass> classes) {
        return classes.stream()
                .filter(type -> type.ofTests() && isUsedIn(type))
                .map(type -> CompiledClass.topLevel(type.name()))
                .collect(Collectors.toSet());
    }

    private boolean isUsedIn(CompiledClass type) {
        String constants = new String(type.bytes(), StandardCharsets.ISO_8859_1);
        return names.stream().anyMatch(constants::contains)
                || (MAY_CALL.stream().anyMatch(constants::contains)
                        && type.parse().methods.stream()
                                .flatMap(method -> Stream.of(method.instructions.toArray()))
                                .anyMatch(node -> node instanceof MethodInsnNode call
                                        && calls.matcher(call.owner + "." + call.name + call.desc)
                                                .matches()));
    }
}
