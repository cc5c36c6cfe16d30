/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.NamePrefix;
import io.totemic.client.credentials.ClientFolder;
import io.totemic.client.transport.ServerUrl;
import io.totemic.client.transport.TlsSocket;
import io.totemic.clientprotocol.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** The settings of a {@link TotemicClient}. Only the token is required. */
public final class ClientBuilder {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Duration TIMEOUT_MAX = Duration.ofDays(200);

    private final List<ServerUrl> servers;
    private Supplier<String> token;
    private SSLContext tls;
    private Duration timeout = TIMEOUT;
    private Duration sessionTimeout = Limits.SESSION_TIMEOUT;
    private String name;
    private boolean createsMaps = true;
    private NamePrefix prefix = NamePrefix.NONE;

    ClientBuilder(final List<String> servers) {
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("name at least one server, such as https://host:7627");
        }
        this.servers = servers.stream()
                .flatMap(list -> Arrays.stream(list.split(",", -1)))
                .map(ServerUrl::of)
                .toList();
    }

    /**
     * A builder with the servers, the CA file and the token file of a folder for clients, as {@code totemic setup}
     * writes it.
     *
     * @throws IllegalArgumentException if one of its files cannot be used
     */
    public static ClientBuilder ofFolder(final Path folder) {
        final ClientFolder files = new ClientFolder(folder);
        return new ClientBuilder(files.servers()).caFile(files.caFile()).tokenFile(files.tokenFile());
    }

    /**
     * The file with the token for clients. It is read again each second, so the token can be replaced.
     *
     * @throws IllegalArgumentException if it cannot be read, or has no token
     */
    public ClientBuilder tokenFile(final Path file) {
        token = new ClientToken(file);
        return this;
    }

    /** The token itself, for one that comes from a vault or the environment. */
    public ClientBuilder token(final String text) {
        final String checked = ClientToken.checked(text, "the token");
        token = () -> checked;
        return this;
    }

    /**
     * Trusts the certificates in this PEM file instead of the authorities of the JDK. It is read again for new
     * connections, so it can be replaced.
     *
     * @throws IllegalArgumentException if it cannot be read, or has no certificate
     */
    public ClientBuilder caFile(final Path file) {
        try {
            return sslContext(TlsSocket.trusting(file));
        } catch (final GeneralSecurityException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        } catch (final IOException e) {
            throw new IllegalArgumentException(file + " must be a readable certificate in PEM format: " + e, e);
        }
    }

    /** Makes TLS connections with this context. */
    public ClientBuilder sslContext(final SSLContext context) {
        tls = Objects.requireNonNull(context, "context");
        return this;
    }

    /** How long {@link #connect} and each call to a map keep trying; 30 s by default. */
    public ClientBuilder timeout(final Duration limit) {
        if (limit.isNegative() || limit.isZero() || limit.compareTo(TIMEOUT_MAX) > 0) {
            throw new IllegalArgumentException("the timeout is " + limit + ", must be positive and at most 200 days");
        }
        timeout = limit;
        return this;
    }

    /**
     * The name under which operators and other clients see this one. By default it is the host and the process id, such
     * as {@code web-3/4711}. Names need not be unique.
     *
     * @throws IllegalArgumentException unless it is one line of 1 to 128 bytes of UTF-8
     */
    public ClientBuilder name(final String text) {
        name = Limits.checkedName(text);
        return this;
    }

    /**
     * How long the client keeps its locks, ephemeral entries and jobs while it reaches no node; 10 s by default. Others
     * wait that long for what a dead client has held.
     *
     * @throws IllegalArgumentException unless it is 3 s to 5 min
     */
    public ClientBuilder sessionTimeout(final Duration limit) {
        sessionTimeout = Limits.checkedSessionTimeout(limit);
        return this;
    }

    /**
     * Gives this application names of its own. With the prefix {@code billing/}, the queue {@code mails} is {@code
     * billing/mails} in the cluster, and so it is with maps, topics, elections and the keys of locks. A name that has
     * the prefix already stays as it is, and {@code ../common/rates} means {@code common/rates}.
     *
     * @throws IllegalArgumentException if it has a blank, a comma, a quote or an asterisk
     */
    public ClientBuilder prefix(final String text) {
        prefix = NamePrefix.of(text);
        return this;
    }

    /** Refuses calls to a map, queue or topic that does not exist, instead of having the keepers create it. */
    public ClientBuilder existingMapsOnly() {
        createsMaps = false;
        return this;
    }

    /**
     * Starts the client, and waits until it is attached to a node that has quorum.
     *
     * @throws IllegalStateException if all servers deny the client, or none serves within the timeout. The message has
     *     the reason of each.
     */
    public TotemicClient connect() {
        final TotemicClient client = start();
        client.awaitSession();
        return client;
    }

    /** Starts the client, and returns at once. Calls wait until it is attached, each within its timeout. */
    public TotemicClient start() {
        if (token == null) {
            throw new IllegalStateException(
                    "the client has no token: call tokenFile with the one that the nodes have as --client-token-file");
        }
        // Otherwise all clients would load the first node.
        final List<ServerUrl> shuffled = new ArrayList<>(servers);
        Collections.shuffle(shuffled);
        return new TotemicClient(
                        new HttpTransport(shuffled, token, Optional.ofNullable(tls), Addresses::shuffled),
                        new SessionWish(name == null ? nameOfProcess() : name, sessionTimeout),
                        timeout,
                        createsMaps,
                        prefix)
                .withExitHook();
    }

    /** Asking the JDK for the name of the host would wait for a name server. */
    private static String nameOfProcess() {
        String host;
        try {
            host = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (final IOException notLinux) {
            host = Stream.of("HOSTNAME", "COMPUTERNAME")
                    .map(System::getenv)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse("process");
        }
        final String plain = host.replaceAll("[^\\w.-]", "_");
        return plain.substring(0, Math.min(plain.length(), Limits.NAME_BYTES_MAX / 2)) + "/"
                + ProcessHandle.current().pid();
    }
}
