/** Duration of a trial and collection of its measures, whatever is simulated. */
package dev.drydock.sim.measure;
