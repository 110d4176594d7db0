/** Statistics of samples: estimates with confidence intervals, quantiles, tests, summaries over trials. */
package dev.drydock.stats;
