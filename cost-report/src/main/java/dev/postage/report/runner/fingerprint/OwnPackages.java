package dev.postage.report.runner.fingerprint;

import dev.postage.report.jvm.JavaArguments;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/**
 * Guesses which packages belong to a program and not to its libraries: those of the organisation that wrote its main
 * class and its message handlers.
 */
final class OwnPackages {
    /** Prefixes that many projects share. Below them, the third part of a package identifies the owner. */
    private static final Set<String> SHARED = Set.of(
            "com.github",
            "com.google",
            "com.gitlab",
            "io.github",
            "io.gitlab",
            "org.apache",
            "org.codehaus",
            "org.eclipse");

    /** The manifest attribute with the real main class of a Spring Boot jar. */
    private static final String START_CLASS = "Start-Class";

    private OwnPackages() {}

    /** The package names, sorted and separated by spaces; empty for the default package. */
    static String of(ScenarioPlan plan) {
        Stream<String> methods = Stream.of(plan.deliveryPoints(), plan.inside())
                .flatMap(List::stream)
                .filter(method -> !method.startsWith("@"))
                .map(method -> method.replaceFirst("#.*", ""));
        TreeSet<String> packages = new TreeSet<>();
        Stream.concat(mainClass(plan.program()).stream(), methods)
                .map(OwnPackages::of)
                .filter(name -> !name.isEmpty())
                .forEach(packages::add);
        return String.join(" ", packages);
    }

    private static String of(String className) {
        List<String> names = List.of(className.split("\\."));
        int most = names.size() > 2 && SHARED.contains(names.get(0) + "." + names.get(1)) ? 3 : 2;
        return String.join(".", names.subList(0, Math.min(most, names.size() - 1)));
    }

    private static Optional<String> mainClass(Program program) {
        JavaArguments words = new JavaArguments(program.words());
        return words.jar().isPresent()
                ? inManifest(program.directory().resolve(words.jar().get()))
                : words.entry();
    }

    private static Optional<String> inManifest(Path jar) {
        if (!Files.isRegularFile(jar)) {
            return Optional.empty();
        }
        try (JarFile file = new JarFile(jar.toFile())) {
            Attributes attributes = Optional.ofNullable(file.getManifest())
                    .orElseGet(Manifest::new)
                    .getMainAttributes();
            return Optional.ofNullable(attributes.getValue(START_CLASS))
                    .or(() -> Optional.ofNullable(attributes.getValue(Attributes.Name.MAIN_CLASS)));
        } catch (IOException e) {
            // the only consequence is that the baseline lists fewer packages
            return Optional.empty();
        }
    }
}
