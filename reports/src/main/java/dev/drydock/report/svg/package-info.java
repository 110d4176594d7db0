/**
 * Charts as standalone SVG. They need neither Java's graphics nor fonts, so files, reports and the lab page get the same
 * bytes on every machine.
 */
package dev.drydock.report.svg;
