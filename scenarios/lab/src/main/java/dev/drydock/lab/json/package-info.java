/** JSON from the page. */
package dev.drydock.lab.json;
