package dev.postage.agent.boot;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Gives the test's thread a meter, and reports methods and their work to it as instrumented code would. */
final class MeteredThread implements BeforeEachCallback, AfterEachCallback {
    static final int CLASS = 1;

    final PostageMethodMeter meter = new PostageMethodMeter();

    @Override
    public void beforeEach(ExtensionContext context) {
        PostageThreads.current().methodMeter = meter;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        PostageThreads.current().methodMeter = null;
    }

    void work(long instructions) {
        meter.instructions += instructions;
    }

    /** Runs a method of the main code. */
    void main(int method, Runnable body) {
        PostageMethodCosts.begins(CLASS, method, "main");
        body.run();
        PostageMethodCosts.ends(CLASS, method, false);
    }

    /** Runs test code or a mock. */
    void scaffolding(int method, Runnable body) {
        PostageScaffolding.begins(CLASS, method);
        body.run();
        PostageScaffolding.ends(CLASS, method, false);
    }

    long cell(int method, int column) {
        return meter.cells[meter.find(CLASS, method) + column];
    }
}
