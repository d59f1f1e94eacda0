package dev.postage.report.document.format;

import java.util.Optional;

/** Finds source files in the repository under review. */
@FunctionalInterface
public interface SourceLookup {
    /**
     * The path from the root of the repository, with forward slashes; empty if the class has no source there.
     *
     * @param fileName as the class file records it, such as {@code Tariff.java}
     */
    Optional<String> find(String className, String fileName);
}
