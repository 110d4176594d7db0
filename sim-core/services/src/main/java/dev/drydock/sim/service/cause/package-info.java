/**
 * Why the requests of a service were lost or repeated, and where their time went. During a trial these are objects to
 * count under; rules choose their kinds and keys afterwards.
 */
package dev.drydock.sim.service.cause;
