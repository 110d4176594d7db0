/** Imports Envoy's static configuration, and Istio's objects without their workloads. */
package dev.drydock.imports.envoy;
