/**
 * What balancers know about servers besides the outcome of their own attempts: how old it is, and what servers report.
 */
package dev.drydock.sim.service.information;
