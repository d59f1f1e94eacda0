/**
 * Measures throughput with a feeder and a consumer on a real broker. The results are kept in {@code bench.result} and
 * shown by {@code bench.page}.
 */
package dev.postage.report.bench;
