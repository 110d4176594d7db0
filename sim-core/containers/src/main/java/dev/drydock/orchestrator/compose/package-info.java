/** Docker Compose: containers of several services on one machine, started in dependency order. */
package dev.drydock.orchestrator.compose;
