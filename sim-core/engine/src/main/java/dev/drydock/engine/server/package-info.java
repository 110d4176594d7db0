/** The faults of a server and the rules by which it accepts requests, shared by simulated and live runs. */
package dev.drydock.engine.server;
