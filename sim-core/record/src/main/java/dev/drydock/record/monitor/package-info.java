/** What simulated and live runs share for Prometheus: the names of metrics, and the settings. */
package dev.drydock.record.monitor;
