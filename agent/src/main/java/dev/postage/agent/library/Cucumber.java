package dev.postage.agent.library;

import java.util.List;

/** Cucumber's scenarios are text, so its step definitions count as the tests, and each use of a step as a run. */
final class Cucumber implements Library {
    @Override
    public String name() {
        return "Cucumber";
    }

    @Override
    public List<String> testAnnotations() {
        return List.of(
                "Lio/cucumber/java/en/Given;",
                "Lio/cucumber/java/en/When;",
                "Lio/cucumber/java/en/Then;",
                "Lio/cucumber/java/en/And;",
                "Lio/cucumber/java/en/But;");
    }
}
