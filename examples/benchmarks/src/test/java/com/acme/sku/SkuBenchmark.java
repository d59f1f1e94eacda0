package com.acme.sku;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** An ordinary JMH benchmark, which knows nothing about Postage. */
@State(Scope.Thread)
public class SkuBenchmark {
    @Param({"TEA-7", "COFFEE-104200"})
    String text;

    Sku sku;

    @Setup
    public void setUp() {
        sku = parse();
    }

    @Benchmark
    public Sku parse() {
        return Sku.parse(text);
    }

    @Benchmark
    public String format() {
        return sku.format();
    }
}
