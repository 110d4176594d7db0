/** The command {@code rollout}: predicts the course of an update, in the model and on a real engine. */
package dev.drydock.cli.rollout;
