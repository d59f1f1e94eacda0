package dev.postage.report.code.changes;

import dev.postage.agent.library.LambdaOwners;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The class files and the test data of a project.
 *
 * @param loaded the classes that its JVMs loaded, which may include those of other modules
 * @param built all classes that its build compiled; empty if the build's folders were not found
 * @param data the test data digest of each test that has any
 * @param providers the methods that make arguments for tests, and that no test or set-up uses otherwise
 */
public record ProjectFiles(
        List<CompiledClass> loaded,
        List<CompiledClass> built,
        Map<MethodKey, TestDataDigest> data,
        Set<MethodKey> providers,
        MainResources resources) {
    /** The classes of a build, none of which has been loaded. */
    public static ProjectFiles ofBuild(List<CompiledClass> built) {
        return new ProjectFiles(List.of(), built, Map.of(), Set.of(), MainResources.UNKNOWN);
    }

    /** Whether it also has the classes that nothing loaded. */
    public boolean isComplete() {
        return !built.isEmpty();
    }

    /** The binary names of the loaded classes whose constants include the file name of this resource. */
    public Set<String> classesNaming(String resource) {
        String fileName = resource.substring(resource.lastIndexOf('/') + 1);
        return loaded.stream()
                .filter(type -> type.mentions(fileName))
                .map(CompiledClass::name)
                .collect(Collectors.toSet());
    }

    /**
     * The test classes that can differ from the base's only because of the main code or the compiler. Their source is
     * unchanged, and nothing of an edited test class can have been inlined into them.
     *
     * @param unchangedFiles names without folders
     */
    public Set<String> testsFrom(Set<String> unchangedFiles) {
        Map<Boolean, List<CompiledClass>> tests = byName().values().stream()
                .filter(CompiledClass::ofTests)
                .collect(Collectors.partitioningBy(
                        type -> unchangedFiles.contains(type.sourceFile()), Collectors.toCollection(ArrayList::new)));
        List<CompiledClass> edited = tests.get(false);
        for (int i = 0; i < edited.size(); i++) {
            List<CompiledClass> users = tests.get(true).stream()
                    .filter(edited.get(i).mayBeInlinedIn())
                    .toList();
            tests.get(true).removeAll(users);
            edited.addAll(users);
        }
        return tests.get(true).stream().map(CompiledClass::name).collect(Collectors.toSet());
    }

    /**
     * Maps each method to the stable key of the method whose source contains it: a lambda's enclosing method, or else
     * the method itself.
     */
    public Map<MethodKey, MethodKey> owners(Collection<MethodKey> methods) {
        Map<String, List<MethodKey>> byClass = methods.stream().collect(Collectors.groupingBy(MethodKey::className));
        Map<MethodKey, MethodKey> owners = new HashMap<>();
        for (CompiledClass type : loaded) {
            if (byClass.containsKey(type.name())) {
                LambdaOwners lambdas = new LambdaOwners(type.bytes());
                for (MethodKey method : byClass.get(type.name())) {
                    String[] owner =
                            lambdas.of(method.name(), method.descriptor()).split("\\.", 2);
                    owners.put(method, SourceNames.stable(new MethodKey(type.name(), owner[0], owner[1])));
                }
            }
        }
        return owners;
    }

    /** Each class once, by its binary name. */
    SortedMap<String, CompiledClass> byName() {
        SortedMap<String, CompiledClass> all = new TreeMap<>();
        Stream.concat(loaded.stream(), built.stream()).forEach(type -> all.putIfAbsent(type.name(), type));
        return all;
    }
}
