/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.client.ClientBuilder;
import io.totemic.client.TotemicClient;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/** The files for TLS on 127.0.0.1 and the token of clients, in the working directory of a cluster's processes. */
public final class Credentials {
    public static final String CERTIFICATE = "server.pem";
    public static final String KEY = "server.key";
    public static final String TOKEN = "client-token";

    private Credentials() {}

    public static void create(final Path directory) throws IOException, InterruptedException {
        create(directory, List.of());
    }

    /** With these further IP addresses in the certificate. */
    static void create(final Path directory, final List<String> addresses) throws IOException, InterruptedException {
        final String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bench"
                + " -addext subjectAltName=IP:127.0.0.1,DNS:localhost"
                + addresses.stream().map(",IP:"::concat).collect(Collectors.joining()) + " -keyout " + KEY + " -out "
                + CERTIFICATE;
        final Commands.Output made = Commands.run(List.of(command.split(" ")), directory);
        ScenarioFailure.unless(made.status() == 0, "openssl has made no certificate: " + made.text());
        // A temporary file is readable only by its owner.
        Files.move(
                Files.writeString(
                        Files.createTempFile(directory, TOKEN, ""),
                        UUID.randomUUID().toString()),
                directory.resolve(TOKEN));
    }

    /** For a process in that directory. */
    public static TotemicClient connect(final List<String> servers) {
        return builder(servers).connect();
    }

    static ClientBuilder builder(final List<String> servers) {
        return TotemicClient.builder(servers.toArray(String[]::new))
                .tokenFile(Path.of(TOKEN))
                .caFile(Path.of(CERTIFICATE));
    }
}
