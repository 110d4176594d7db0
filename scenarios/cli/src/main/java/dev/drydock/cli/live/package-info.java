/** Commands that run scenarios on real processes, and compare the results with the model. */
package dev.drydock.cli.live;
