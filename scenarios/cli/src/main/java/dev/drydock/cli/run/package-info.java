/** Commands that simulate scenarios, replay trials and render reports. */
package dev.drydock.cli.run;
