/**
 * A report as one tree of records, for scenarios and for suites of tests alike. It is built from judged costs, shown by every
 * renderer, written as JSON and read back without loss. The JSON follows
 * {@code dev/postage/report/postage-report-1.schema.json}; its properties are the components of the records, in their order.
 */
package dev.postage.report.document;
