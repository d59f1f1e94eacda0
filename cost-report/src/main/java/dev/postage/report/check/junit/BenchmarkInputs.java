package dev.postage.report.check.junit;

import dev.postage.report.code.classpath.ClassPath;
import dev.postage.report.files.Sha256;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds what can affect the cost of a JMH benchmark, by the rules for a test's inputs. It reads each class path only once. Not thread-safe. */
public final class BenchmarkInputs {
    private final Map<List<Path>, ClassPathContent> contents = new HashMap<>();
    private final Map<List<Object>, String> digests = new HashMap<>();

    /**
     * A digest of the classes that a benchmark can reach, of its libraries and resources, and of how it is started.
     *
     * @throws IOException if its class path cannot be read
     */
    public String of(BenchmarkCase benchmark) throws IOException {
        Program program = benchmark.plan().program();
        ClassPath classPath = program.classPath();
        ClassPathContent content = content(classPath.locations());
        String className = benchmark.method().replaceFirst("#.*", "");
        String code = digests.computeIfAbsent(
                List.of(classPath.locations(), className),
                _ -> content.digestWith(ReachableClasses.from(className, content)));
        return Sha256.abbreviated(
                List.of(code, classPath.java().otherOptions(), classPath.java().arguments(), program.inputs())
                        .toString());
    }

    private ClassPathContent content(List<Path> locations) throws IOException {
        if (!contents.containsKey(locations)) {
            contents.put(locations, new ClassPathContent(locations));
        }
        return contents.get(locations);
    }
}
