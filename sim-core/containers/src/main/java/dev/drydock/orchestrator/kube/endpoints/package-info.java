/** EndpointSlices and kube-proxy: route requests to ready pods. */
package dev.drydock.orchestrator.kube.endpoints;
