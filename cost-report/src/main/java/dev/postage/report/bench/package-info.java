/**
 * {@code postage bench}: compares the throughput of consumer loops by the clock, with a feeder and a real broker.
 *
 * <p>The loops are a hand-written consumer ({@code raw}), a library's listener container ({@code library}) and a
 * {@code RabbitListener} method ({@code framework}). They share one JVM, use the same connection settings, prefetch and
 * message, and acknowledge every message. In the {@code codec-*} scenarios, the loop {@code octets} only receives
 * messages, while {@code codec} also scans, stores and writes them as a broker would.
 *
 * <p>The feeder is a separate JVM that fills a new queue before each run, because publishing during the run would
 * disturb the consumer. The clock runs from the end of the first message to the end of the last. Each round starts with
 * a different loop, and loops are compared within a round, so that a disturbance of the whole round cancels out.
 *
 * <p>To test the method with a known difference, give the consumer in {@code fixtures/postage.yaml} the option
 * {@code -Dpostage.throughput.work.framework=50000}, which adds 50 microseconds to each delivery of that loop.
 */
package dev.postage.report.bench;
