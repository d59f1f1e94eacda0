package dev.postage.agent.library;

import java.util.List;

/** The properties and examples of jqwik are tests. */
final class Jqwik implements Library {

    @Override
    public String name() {
        return "jqwik";
    }

    @Override
    public List<String> testAnnotations() {
        return List.of("Lnet/jqwik/api/Property;", "Lnet/jqwik/api/Example;");
    }
}
