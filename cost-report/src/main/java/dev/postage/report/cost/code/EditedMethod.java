package dev.postage.report.cost.code;

import dev.postage.report.runs.MethodKey;
import java.util.Set;
import java.util.SortedSet;

/**
 * A new or changed method together with its lambdas.
 *
 * @param key its {@linkplain dev.postage.report.runs.SourceNames stable} name
 * @param lines the numbers of its lines that have code
 * @param changedLines those whose code is new in its class
 * @param kept the callees whose result it stores or returns
 */
public record EditedMethod(
        MethodKey key,
        CodeChange change,
        SortedSet<Integer> lines,
        SortedSet<Integer> changedLines,
        Set<String> kept) {}
