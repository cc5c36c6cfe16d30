/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.client.credentials.SavedText;
import io.totemic.daemon.setup.HostFolder;
import io.totemic.management.ManagementSettings;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.HttpsSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code totemic node} for HTTPS, and for changes over HTTP. */
final class AccessOptions {

    @Option(names = "--https", paramLabel = "HOST:PORT", description = "Also serve HTTPS, at this address.")
    private String https;

    @Option(names = "--https-certificate", paramLabel = "FILE", description = "Certificate chain of the node, as PEM.")
    private Path certificate;

    @Option(names = "--https-key", paramLabel = "FILE", description = "Private key of that certificate, as PEM.")
    private Path key;

    @Option(
            names = "--https-client-ca",
            paramLabel = "FILE",
            description = "Authorities, as PEM, whose certificates count as the token of operators.")
    private Path clientAuthorities;

    @Option(
            names = "--http-token-file",
            paramLabel = "FILE",
            description = "Token of operators, for locks, entries and backups. Changes also need --http-writable.")
    private Path tokenFile;

    @Option(
            names = "--client-token-file",
            paramLabel = "FILE",
            description = "Tokens for clients, one on each line. A line can limit its token to some names.")
    private Path clientTokenFile;

    @Option(names = "--http-writable", description = "Allow changes with the token or a client certificate.")
    private boolean isWritable;

    /**
     * Takes what was not given from the folder. Its token for operators allows changes; with other credentials, that
     * needs {@code --http-writable}.
     *
     * @throws IllegalArgumentException if it is no folder of a host
     */
    void completeFrom(final HostFolder folder) {
        https = https == null ? addressIn(folder) : https;
        certificate = Objects.requireNonNullElse(certificate, folder.certificate());
        key = Objects.requireNonNullElse(key, folder.key());
        isWritable |= tokenFile == null && clientAuthorities == null;
        tokenFile = Objects.requireNonNullElse(tokenFile, folder.operatorTokens());
        clientTokenFile = Objects.requireNonNullElse(clientTokenFile, folder.clientTokens());
    }

    private static String addressIn(final HostFolder folder) {
        try {
            return SavedText.decode(SavedText.read(folder.httpsAddress())).strip();
        } catch (final IOException unreadable) {
            throw new IllegalArgumentException(
                    "--folder must be a readable folder of a host, as totemic setup writes it: " + unreadable,
                    unreadable);
        }
    }

    /**
     * The settings; no file is read.
     *
     * @throws IllegalArgumentException if the options do not fit together, with a message for the operator
     */
    AccessSettings settings() {
        final AccessSettings settings = new AccessSettings(
                httpsSettings(), Optional.ofNullable(tokenFile), isWritable, Optional.ofNullable(clientTokenFile));
        if (isWritable && !settings.hasCredentials()) {
            throw new IllegalArgumentException("--http-writable needs --http-token-file or --https-client-ca");
        }
        return settings;
    }

    private Optional<HttpsSettings> httpsSettings() {
        if (https == null && certificate == null && key == null && clientAuthorities == null) {
            return Optional.empty();
        }
        if (https == null || certificate == null || key == null) {
            throw new IllegalArgumentException("HTTPS needs all of --https, --https-certificate and --https-key");
        }
        final ManagementSettings address = ManagementSettings.parse(https);
        return Optional.of(new HttpsSettings(
                address.host(), address.port(), certificate, key, Optional.ofNullable(clientAuthorities)));
    }
}
