/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * A second port, which serves the same routes with TLS. All files are PEM.
 *
 * @param host address or host name to bind, without brackets
 * @param port TCP port; with 0 the operating system chooses one
 * @param certificate that of the server, followed by those of intermediate authorities
 * @param key its private key without a password: RSA, EC or EdDSA
 * @param clientAuthorities whoever has a certificate from one of these may change something
 */
public record HttpsSettings(String host, int port, Path certificate, Path key, Optional<Path> clientAuthorities) {

    public HttpsSettings {
        Objects.requireNonNull(host, "host");
        Objects.requireNonNull(certificate, "certificate");
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(clientAuthorities, "clientAuthorities");
    }
}
