/** Predicts the course of an update of deployed files, and the effect of changed ones. */
package dev.drydock.manifest.rollout;
