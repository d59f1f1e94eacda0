package dev.postage.agent.library;

import java.util.List;

/** The fuzz tests of Jazzer, which an ordinary build runs once for each saved input. */
final class Jazzer implements Library {

    @Override
    public String name() {
        return "Jazzer";
    }

    @Override
    public List<String> testAnnotations() {
        return List.of("Lcom/code_intelligence/jazzer/junit/FuzzTest;");
    }
}
