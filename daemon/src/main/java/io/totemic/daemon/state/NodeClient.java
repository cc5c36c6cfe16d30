/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.totemic.client.credentials.ClientFolder;
import io.totemic.client.credentials.SavedText;
import io.totemic.client.credentials.TokenLine;
import io.totemic.client.transport.TlsSocket;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLHandshakeException;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The options that name a running node, and the requests to it. */
final class NodeClient {

    private static final int CONNECT_TIMEOUT_MS = 5_000;
    private static final int READ_TIMEOUT_MS = 60_000;

    /** A request that may have reached the node, and has not succeeded. */
    static final class Failure extends IOException {
        static final int UNANSWERED = 0;

        private static final long serialVersionUID = 1L;

        final int status;

        Failure(final int status, final String message) {
            super(message);
            this.status = status;
        }
    }

    @Option(
            names = "--node",
            paramLabel = "HOST:PORT",
            defaultValue = "127.0.0.1:7626",
            description = "Where the node serves HTTP, or https://HOST:PORT; by default ${DEFAULT-VALUE}.")
    private String node;

    @Option(names = "--token-file", paramLabel = "FILE", description = "The token, to read data or to change anything.")
    private Path tokenFile;

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            defaultValue = "${env:TOTEMIC_CA_FILE}",
            description = "Certificates to trust for HTTPS; by default $TOTEMIC_CA_FILE.")
    private Path authorities;

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description = "The operators' folder from totemic setup; without --node, its keepers are asked in turn.")
    private Path folder;

    @CommandLine.Spec(CommandLine.Spec.Target.MIXEE)
    private CommandLine.Model.CommandSpec command;

    private final ObjectMapper json = new ObjectMapper();

    /** The nodes that may be asked, beginning with the one that has answered last. Empty before the first request. */
    private final Deque<String> nodes = new ArrayDeque<>();

    /** Passes on the items of all pages. {@code query} is empty, or begins with an ampersand. */
    void forEach(final String list, final String query, final Consumer<List<JsonNode>> onPage) throws IOException {
        String cursor = "";
        while (cursor != null) {
            try (InputStream body = send("GET", list + "?limit=1000&cursor=" + cursor + query)) {
                final JsonNode page = json.readTree(body);
                onPage.accept(page.path("items").valueStream().toList());
                cursor = page.path("next").textValue();
            }
        }
    }

    /** The status of the node; an empty one if its ring loop does not answer, which the lists do not need. */
    JsonNode status() {
        try (InputStream body = send("GET", "status")) {
            return json.readTree(body);
        } catch (final IOException silent) {
            return json.createObjectNode();
        }
    }

    /** The body of a successful response to a route below {@code /cluster}. */
    InputStream send(final String method, final String route) throws IOException {
        return request(method, route).getInputStream();
    }

    /** The same response with its headers. */
    HttpURLConnection request(final String method, final String route) throws IOException {
        if (nodes.isEmpty()) {
            nodes.addAll(folder == null ? List.of(node) : completeFrom(new ClientFolder(folder)));
        }
        final List<String> obstacles = new ArrayList<>();
        while (true) {
            node = nodes.getFirst();
            try {
                return requestOnce(method, route);
            } catch (final IOException failure) {
                if (nodes.size() == 1 || !mayAskAnother(method, failure)) {
                    throw failure;
                }
                nodes.addLast(nodes.removeFirst());
                obstacles.add(failure.getMessage());
                if (obstacles.size() == nodes.size()) {
                    throw new IOException(String.join("; ", new LinkedHashSet<>(obstacles)), failure);
                }
            }
        }
    }

    /** A change that may have reached one node must not be made on another. */
    private static boolean mayAskAnother(final String method, final IOException failure) {
        return !(failure instanceof Failure sent)
                || (method.equals("GET")
                        && (sent.status == Failure.UNANSWERED || sent.status == HttpURLConnection.HTTP_UNAVAILABLE));
    }

    private HttpURLConnection requestOnce(final String method, final String route) throws IOException {
        final HttpURLConnection connection = prepare(route);
        connection.setRequestMethod(method);
        try {
            connection.connect();
        } catch (final IOException | IllegalArgumentException e) {
            throw new IOException(
                    "no node answers at " + node + ": " + e.getMessage()
                            + (e instanceof SSLHandshakeException ? "; see --ca" : "; see --node"),
                    e);
        }
        final int status;
        try {
            status = connection.getResponseCode();
        } catch (final IOException e) {
            throw new Failure(
                    Failure.UNANSWERED, "no node answers at " + node + ": " + e.getMessage() + "; see --node");
        }
        if (status < HttpURLConnection.HTTP_MULT_CHOICE) {
            return connection;
        }
        try (InputStream problem = connection.getErrorStream()) {
            final boolean isJson = problem != null
                    && String.valueOf(connection.getContentType()).contains("json");
            throw new Failure(
                    status,
                    node + " answers " + status
                            + (isJson
                                    ? ": "
                                            + json.readTree(problem)
                                                    .path("detail")
                                                    .asText()
                                    : "")
                            + (status == HttpURLConnection.HTTP_UNAUTHORIZED ? "; see --token-file" : ""));
        }
    }

    /** Returns the nodes that may be asked. */
    private List<String> completeFrom(final ClientFolder files) throws IOException {
        final CommandLine.ParseResult given = command.commandLine().getParseResult();
        authorities = given.hasMatchedOption("--ca") ? authorities : files.caFile();
        tokenFile = tokenFile == null ? files.tokenFile() : tokenFile;
        try {
            return given.hasMatchedOption("--node") ? List.of(node) : files.servers();
        } catch (final IllegalArgumentException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    private HttpURLConnection prepare(final String route) throws IOException {
        final String base = (node.matches("https?://.*") ? node : "http://" + node).replaceFirst("/$", "");
        final HttpURLConnection connection;
        try {
            connection = (HttpURLConnection)
                    URI.create(base + "/cluster/" + route).toURL().openConnection(Proxy.NO_PROXY);
            if (authorities != null && connection instanceof HttpsURLConnection secure) {
                secure.setSSLSocketFactory(TlsSocket.trusting(authorities).getSocketFactory());
            }
        } catch (final IllegalArgumentException e) {
            throw new IOException("--node is " + node + ", must be HOST:PORT", e);
        } catch (final GeneralSecurityException e) {
            throw new IOException(authorities + " cannot be read: " + e.getMessage(), e);
        }
        connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
        connection.setReadTimeout(READ_TIMEOUT_MS);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Accept", "*/*");
        if (tokenFile != null) {
            authorize(connection);
        }
        return connection;
    }

    private void authorize(final HttpURLConnection connection) throws IOException {
        if (!(connection instanceof HttpsURLConnection)
                && !InetAddress.getByName(connection.getURL().getHost()).isLoopbackAddress()) {
            throw new IOException("the token is not sent in the clear: use a loopback address, or https://HOST:PORT");
        }
        try {
            connection.setRequestProperty(
                    "Authorization", "Bearer " + TokenLine.firstIn(SavedText.decode(SavedText.read(tokenFile))));
        } catch (final IllegalArgumentException mistake) {
            throw new IOException(tokenFile + " cannot be used: " + mistake.getMessage(), mistake);
        }
    }
}
