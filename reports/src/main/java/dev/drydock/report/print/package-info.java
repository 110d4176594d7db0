/** Turns pictures into PDF and PNG with Java's graphics and fonts, which the lab page does not have. */
package dev.drydock.report.print;
