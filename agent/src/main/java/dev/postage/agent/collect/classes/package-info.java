/**
 * What is known about each loaded class: where it came from, whether it is counted, and the size of its instances.
 */
package dev.postage.agent.collect.classes;
