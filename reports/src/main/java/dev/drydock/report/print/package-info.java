/** Makes PDF of pictures, and PNG of charts with XChart. Both need Java's graphics and fonts, which the lab page does not have. */
package dev.drydock.report.print;
