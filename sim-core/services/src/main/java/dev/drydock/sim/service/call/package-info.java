/** Requests that need several answers: from several servers of their service, or from other services. */
package dev.drydock.sim.service.call;
