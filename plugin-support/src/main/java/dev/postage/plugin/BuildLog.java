package dev.postage.plugin;

import java.util.function.Consumer;

/**
 * The log of a build. It is only called from the thread of the running goal or task.
 *
 * @param output takes each line that {@code postage} prints; must show it in a quiet build too, because it explains failures
 * @param info takes progress messages
 * @param warning takes warnings
 */
public record BuildLog(Consumer<String> output, Consumer<String> info, Consumer<String> warning) {}
