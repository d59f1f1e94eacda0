/** Test programs whose work is nondeterministic or depends on their environment. Each kind runs on its own thread. */
package dev.postage.report.launch.entropy;
