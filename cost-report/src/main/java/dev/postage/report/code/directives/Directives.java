package dev.postage.report.code.directives;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The directives in a set of source files. Each causes a warning unless the code that handles its kind {@linkplain
 * #accept accepts} it. Not thread-safe.
 */
public final class Directives {
    /** What to do about each directive that has not been accepted. */
    private final Map<Directive, String> open = new LinkedHashMap<>();

    /** @param sources the text of each file, by its path */
    public Directives(Map<String, String> sources) {
        sources.forEach((path, text) ->
                Directive.in(path, text).forEach(directive -> open.put(directive, remedyFor(directive))));
    }

    private static String remedyFor(Directive directive) {
        return switch (directive.kind()) {
            case HOT -> "Put postage:hot directly above a method of the main code.";
            case IGNORE ->
                !directive.silencesStatement()
                        ? "Put postage:ignore on the line that the advice names, or directly above it."
                        : "These tests get no advice there. Delete postage:ignore, unless a scenario or"
                                + " 'postage compare' needs it.";
            case MISSPELT -> "Begin the comment with postage:hot or postage:ignore.";
            case OTHER_LANGUAGE -> "Postage only reads marks in .java, .kt, .groovy and .scala files.";
        };
    }

    /** The directives of a kind that have not been accepted yet. */
    public List<Directive> open(Directive.Kind kind) {
        return open.keySet().stream()
                .filter(directive -> directive.kind() == kind)
                .toList();
    }

    /** Records that a directive has taken effect, or that this run did not need it. */
    public void accept(Directive directive) {
        open.remove(directive);
    }

    /**
     * Accepts every {@code postage:ignore} on a line that can get advice, for runs that produce only part of the
     * advice.
     */
    public void acceptWellPlacedSilencers() {
        open.keySet().removeIf(Directive::silencesStatement);
    }

    /** Replaces the usual remedy in a directive's warning with these sentences. */
    public void reject(Directive directive, String remedy) {
        open.put(directive, remedy);
    }

    /** One warning for each remedy, with the file and line of every directive that needs it. */
    public List<String> warnings() {
        Map<String, List<String>> placesByRemedy = new LinkedHashMap<>();
        open.forEach((directive, remedy) ->
                placesByRemedy.computeIfAbsent(remedy, _ -> new ArrayList<>()).add(directive.place()));
        List<String> warnings = new ArrayList<>();
        placesByRemedy.forEach((remedy, places) -> {
            String subject = places.size() == 1 ? "The mark at %s has" : "The marks at %s have";
            warnings.add(subject.formatted(String.join(", ", places)) + " no effect. " + remedy);
        });
        return warnings;
    }
}
