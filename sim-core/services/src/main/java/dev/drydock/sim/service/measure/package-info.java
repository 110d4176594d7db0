/** Measures of services besides the outcome of requests, and laws that hold in every run. */
package dev.drydock.sim.service.measure;
