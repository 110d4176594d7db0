/** Turns a change of a scenario into lines for the configuration of a real proxy. */
package dev.drydock.scenario.proxy;
