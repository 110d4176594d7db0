/** Shows a winner or a cure as lines for the file of a real proxy. */
package dev.drydock.report.proxy;
