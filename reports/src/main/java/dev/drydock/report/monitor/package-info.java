/** A run for Prometheus and Grafana: its record as OpenMetrics, Prometheus' configuration, and a dashboard. */
package dev.drydock.report.monitor;
