/** Translates the settings of Envoy, and of Istio, which configures Envoy, into the keys of a service. */
package dev.drydock.manifest.mesh;
