/** What the framework tests share. {@code Work} and {@code Clients} run in the measured program, and the rest in the test. */
package dev.postage.frameworks;
