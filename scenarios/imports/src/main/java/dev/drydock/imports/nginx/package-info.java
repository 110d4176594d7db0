/** Reads nginx.conf and the files that it includes. Each upstream that gets requests becomes a service. */
package dev.drydock.imports.nginx;
