/** Two compared runs as sentences, tables and JSON. */
package dev.drydock.report.pair;
