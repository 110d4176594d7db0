/** Reduces a failed trial to a short story: a script of a few steps that breaks a law, told in words. */
package dev.drydock.scenario.failure;
