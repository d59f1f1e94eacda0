package dev.postage.report.code;

import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The code that the JVMs of a suite loaded.
 *
 * @param methods the methods of the project's classes, and the libraries that tests ran; empty if the agent did not record them
 * @param executed those of the methods that ran at all, whether or not in a test
 */
public record ProjectCode(List<MethodCode> methods, Set<MethodKey> executed) {

    /** The methods by the {@linkplain SourceNames stable} name of their class. */
    SortedMap<String, List<MethodCode>> byClass() {
        return methods.stream()
                .collect(Collectors.groupingBy(
                        method -> SourceNames.stable(method.key().className()), TreeMap::new, Collectors.toList()));
    }
}
