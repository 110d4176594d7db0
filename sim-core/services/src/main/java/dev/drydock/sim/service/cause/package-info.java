/**
 * Why the requests of a service were lost or repeated, and where their time went. During a trial these are objects to
 * count under; they are put into words afterwards.
 */
package dev.drydock.sim.service.cause;
