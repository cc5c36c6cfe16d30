/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.setup;

import io.totemic.client.credentials.ClientFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The directory with the folders of all hosts, of clients and of operators, and with the authority. */
record ClusterFolders(Path path) {

    static final String DEFAULT = "keepers";

    Path authority() {
        return path.resolve("authority");
    }

    Path authorityCertificate() {
        return authority().resolve("ca.crt");
    }

    Path authorityKey() {
        return authority().resolve("ca.key");
    }

    /** Has the names that each certificate gets besides that of its host, one on each line. */
    Path furtherNames() {
        return authority().resolve("further-names");
    }

    ClientFolder clients() {
        return new ClientFolder(path.resolve("clients"));
    }

    ClientFolder operators() {
        return new ClientFolder(path.resolve("operators"));
    }

    Path allHosts() {
        return path.resolve("hosts");
    }

    HostFolder host(final String name) {
        return new HostFolder(allHosts().resolve(name));
    }

    /** The folders that exist; at least one. */
    List<HostFolder> hosts() throws IOException {
        try (Stream<Path> entries = Files.list(allHosts())) {
            final List<HostFolder> found = entries.filter(Files::isDirectory)
                    .filter(folder -> !folder.getFileName().toString().startsWith("."))
                    .sorted()
                    .map(HostFolder::new)
                    .toList();
            if (found.isEmpty()) {
                throw new IllegalArgumentException(allHosts() + " must have a folder for each host");
            }
            return found;
        }
    }
}
