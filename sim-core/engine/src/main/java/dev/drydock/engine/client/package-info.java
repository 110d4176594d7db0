/** The behaviour of a replicated store's clients, shared by the simulator and live runs. */
package dev.drydock.engine.client;
