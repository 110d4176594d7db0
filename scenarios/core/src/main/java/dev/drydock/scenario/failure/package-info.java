/** Reduces a failed trial to a short story: a script of a few steps, or for guests a small scenario, told in words. */
package dev.drydock.scenario.failure;
