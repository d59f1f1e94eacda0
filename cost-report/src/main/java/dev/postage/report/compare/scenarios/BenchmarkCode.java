package dev.postage.report.compare.scenarios;

import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.cost.code.changes.BuiltCode;
import dev.postage.report.cost.code.classes.CompiledClass;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.classpath.ClassFiles;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The code that defines the work of benchmarks, as opposed to the code that they measure.
 *
 * @param byCase the methods of its class, and of the states and superclasses that JMH uses, except other benchmarks
 */
public record BenchmarkCode(Map<String, Set<BuiltCode.Method>> byCase) {
    static final BenchmarkCode NONE = new BenchmarkCode(Map.of());

    static BenchmarkCode of(List<ConfiguredScenario> cases) {
        Map<String, String> names = new HashMap<>();
        cases.forEach(each -> names.put(each.name(), new BenchmarkCase(each.plan()).method()));
        Map<String, List<BuiltCode.Method>> byClass = new HashMap<>();
        Map<String, Set<BuiltCode.Method>> byCase = new HashMap<>();
        for (ConfiguredScenario each : cases) {
            String[] name = names.get(each.name()).split("#", 2);
            byCase.put(
                    each.name(),
                    byClass.computeIfAbsent(name[0], type -> methods(type, each)).stream()
                            .filter(method -> method.name().equals(name[1])
                                    || !names.containsValue(name[0] + "#" + method.name()))
                            .collect(Collectors.toSet()));
        }
        return new BenchmarkCode(byCase);
    }

    private static List<BuiltCode.Method> methods(String className, ConfiguredScenario benchmark) {
        ClassFiles files = new ClassFiles(benchmark.plan().program().classPath().locations().stream()
                .filter(entry -> entry.toFile().isDirectory())
                .toList());
        String own = files.find(className).map(BenchmarkCode::text).orElse("");
        List<CompiledClass> classes = files.names().stream()
                .filter(name -> own.contains(name.replace('.', '/')))
                .flatMap(name -> files
                        .find(name)
                        .filter(bytes -> name.equals(className) || text(bytes).contains("org/openjdk/jmh/annotations/"))
                        .stream())
                .flatMap(bytes -> CompiledClass.of(bytes, false).stream())
                .toList();
        return BuiltCode.of(Map.of("", classes)).modules().get("").values().stream()
                .flatMap(List::stream)
                .filter(method -> !method.lines().isEmpty())
                .toList();
    }

    private static String text(byte[] classFile) {
        return new String(classFile, StandardCharsets.UTF_8);
    }

    /** The cases of which a method has changed or is gone. */
    Set<String> editedSince(BenchmarkCode earlier) {
        return byCase.keySet().stream()
                .filter(name -> !byCase.get(name).containsAll(earlier.byCase.getOrDefault(name, Set.of())))
                .collect(Collectors.toSet());
    }
}
