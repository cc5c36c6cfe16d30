/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Whether there is HTTPS, who may read the data of the application, and who may change something.
 *
 * @param tokenFile whoever sends one of its lines as a bearer token may read all data
 * @param isWritable whether operators may change anything;
 *     {@code pekko.management.http.route-providers-read-only = false} allows that too
 * @param clientTokenFile each of its lines is a token that admits clients to locks, elections, maps, queues and topics,
 *     and to nothing else. A line may limit its token to some names
 */
public record AccessSettings(
        Optional<HttpsSettings> https, Optional<Path> tokenFile, boolean isWritable, Optional<Path> clientTokenFile) {

    /** No HTTPS, and nobody may change anything. */
    public static final AccessSettings READ_ONLY = new AccessSettings(Optional.empty(), Optional.empty(), false);

    public AccessSettings {
        Objects.requireNonNull(https, "https");
        Objects.requireNonNull(tokenFile, "tokenFile");
        Objects.requireNonNull(clientTokenFile, "clientTokenFile");
    }

    /** Admits no clients. */
    public AccessSettings(
            final Optional<HttpsSettings> https, final Optional<Path> tokenFile, final boolean isWritable) {
        this(https, tokenFile, isWritable, Optional.empty());
    }

    /** Whether there is a token or an authority for clients. */
    public boolean hasCredentials() {
        return tokenFile.isPresent() || clientAuthorities().isPresent();
    }

    Optional<Path> clientAuthorities() {
        return https.flatMap(HttpsSettings::clientAuthorities);
    }

    /**
     * Reads all files.
     *
     * @throws UnusableFileException for the first one that cannot be used
     */
    public void check() {
        https.ifPresent(TlsEngines::contextOf);
        final List<String> ofOperators = tokenFile.map(TokenFile::read).orElse(List.of());
        clientTokenFile.ifPresent(file -> {
            final ClientTokens ofClients = ClientTokens.read(file);
            if (!ofClients.mistakes().isEmpty()) {
                throw new UnusableFileException(file, String.join("; ", ofClients.mistakes()));
            }
            if (ofOperators.stream().anyMatch(ofClients.rightsByToken()::containsKey)) {
                throw new UnusableFileException(
                        file,
                        "clients need a token of their own, because that of " + tokenFile.orElseThrow()
                                + " also opens backups");
            }
        });
    }
}
