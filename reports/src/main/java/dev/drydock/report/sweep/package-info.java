/** The variants of a sweep as numbers, axes and lines, from which tables, figures and sentences are made. */
package dev.drydock.report.sweep;
