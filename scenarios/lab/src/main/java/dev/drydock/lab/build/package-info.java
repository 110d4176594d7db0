/** Compiles the lab to WebAssembly and writes the page into {@code dist}. Runs on the JVM when the module is built. */
package dev.drydock.lab.build;
