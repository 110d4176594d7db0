/** What large studies cost beyond their trials. */
package dev.drydock.bench.study;
