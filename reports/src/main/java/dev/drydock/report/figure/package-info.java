/**
 * Figures for papers. A {@code Chart} describes one and lays it out as a {@code Picture} of paths and texts. That needs
 * neither Java's graphics nor fonts, so files, reports and the lab page get the same SVG on every machine; {@code
 * report.print} turns the same picture into PDF, and has XChart draw the same chart as PNG.
 */
package dev.drydock.report.figure;
