/** The specification of balanced services, as described by a scenario: immutable, and checked on creation. */
package dev.drydock.sim.service.spec;
