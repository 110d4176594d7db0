package dev.drydock.packages;

import java.net.URI;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The texts that the Debian Policy Manual demands of a package.
 *
 * @param address the project's repository, {@code https://HOST/OWNER/REPOSITORY}
 */
record DebianDocuments(Installation installation, URI address) {
    private static final String AUTHORS = "The Drydock authors";

    /** Returns the owner's mail address in the form that GitHub and GitLab give to every account. */
    private String maintainer() {
        return "%s <%s@users.noreply.%s>".formatted(AUTHORS, address.getPath().split("/", -1)[1], address.getHost());
    }

    String control(String architecture, long kibibytes, String dependencies) {
        return """
                Package: drydock
                Version: %s
                Architecture: %s
                Maintainer: %s
                Installed-Size: %d
                Depends: %s
                Section: science
                Priority: optional
                Homepage: %s
                Description: simulation lab for consensus and load balancing
                 You describe a cluster, its load and its faults in one scenario file.
                 Drydock runs it many times in a deterministic simulator with real Raft,
                 Paxos and balancing policies, and reports what happened, with confidence
                 intervals.
                """.formatted(installation.version(), architecture, maintainer(), kibibytes, dependencies, address);
    }

    String changelog() {
        String date = DateTimeFormatter.ofPattern("EEE, dd MMM uuuu HH:mm:ss Z", Locale.ENGLISH)
                .format(installation.date().atOffset(ZoneOffset.UTC));
        return """
                drydock (%s) unstable; urgency=medium

                  * CHANGELOG.md, beside this file, lists the changes of each version.

                 -- %s  %s
                """.formatted(installation.version(), maintainer(), date);
    }

    String copyright() {
        return """
                Drydock, from %s

                Copyright 2026 %s

                Drydock is licensed under the Apache License, Version 2.0, whose text is in
                /usr/share/common-licenses/Apache-2.0.

                This package also contains Java libraries, fonts and a Java runtime.
                THIRD-PARTY.txt, beside this file, has their copyright notices and licences.
                """.formatted(address, AUTHORS);
    }
}
