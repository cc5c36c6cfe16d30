/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.typesafe.config.ConfigFactory;
import io.totemic.client.ClientBuilder;
import io.totemic.client.TotemicClient;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.HttpsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** One real node that admits clients over HTTPS. */
public final class ClientSite implements AutoCloseable {
    static final String TOKEN = "a-token-for-clients";
    static final String OPERATORS = "a-token-for-operators";

    public final EmbeddedNode node;
    final Identity authority = Identity.authority("authority");
    final Path directory;
    final ManagementSettings settings;
    final String url;
    final int plainPort;

    public ClientSite(final Path directory) throws Exception {
        this(directory, "");
    }

    public ClientSite(final Path directory, final String moreSettings) throws Exception {
        node = EmbeddedNode.startAlone(ConfigFactory.parseString("totemic.clients.expected = on\n" + moreSettings));
        this.directory = directory;
        authority.writeCertificate(directory.resolve("ca"));
        final Identity own = authority.issue("node", "EC");
        final HttpsSettings https = new HttpsSettings(
                "127.0.0.1",
                0,
                own.writeCertificate(directory.resolve("certificate")),
                own.writeKey(directory.resolve("key")),
                Optional.empty());
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            plainPort = free.getLocalPort();
        }
        settings = ManagementSettings.at("127.0.0.1", plainPort)
                .withAccess(new AccessSettings(Optional.of(https), Optional.empty(), false))
                .withClientTokenFile(secret("clients", "\uFEFF" + TOKEN + "\r\n\r\nanother-token-for-clients\r\n"))
                .withTokenFile(secret("operators", OPERATORS))
                .writable();
        url = "https://127.0.0.1:"
                + ManagementServer.serve(node.totemic(), settings)
                        .httpsAddress()
                        .orElseThrow()
                        .getPort();
    }

    Path secret(final String name, final String text) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(directory.resolve(name), text), PosixFilePermissions.fromString("rw-------"));
    }

    public ClientBuilder client() {
        return TotemicClient.builder(url)
                .tokenFile(directory.resolve("clients"))
                .caFile(directory.resolve("ca"));
    }

    /** A client that may also destroy states. */
    public ClientBuilder operator() {
        return client().tokenFile(directory.resolve("operators"));
    }

    @Override
    public void close() {
        node.close();
    }
}
