/** Commands that read Compose files and Kubernetes manifests. */
package dev.drydock.cli.manifest;
