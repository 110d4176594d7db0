/** The node lifecycle controller: detects unreachable nodes and evicts their pods. */
package dev.drydock.orchestrator.kube.node;
