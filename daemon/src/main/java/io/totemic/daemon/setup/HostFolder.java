/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.setup;

import java.nio.file.Path;

/** The files of one keeper, as {@code totemic setup} writes them and {@code totemic node --folder} reads them. */
public record HostFolder(Path path) {

    public Path config() {
        return path.resolve("corosync.conf");
    }

    Path clusterKey() {
        return path.resolve("authkey");
    }

    /** Has {@code HOST:PORT}. By this file, the service of the package recognises such a folder. */
    public Path httpsAddress() {
        return path.resolve("https-address");
    }

    public Path certificate() {
        return path.resolve("tls.crt");
    }

    public Path key() {
        return path.resolve("tls.key");
    }

    public Path clientTokens() {
        return path.resolve("client-tokens");
    }

    public Path operatorTokens() {
        return path.resolve("operator-tokens");
    }

    /** The name of the folder. */
    String host() {
        return path.getFileName().toString();
    }
}
