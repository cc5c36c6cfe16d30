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
import io.totemic.client.transport.ServerReply;
import io.totemic.client.transport.TlsSocket;
import io.totemic.management.status.NodeQuestion;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The options that name a running node, and the requests to it. */
final class NodeClient {

    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(60);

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
            defaultValue = NodeQuestion.DEFAULT_NODE,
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

    /** Null for the authorities of the JVM, and for no token. */
    private SSLSocketFactory tls;

    private String token;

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
        return request(method, route).stream();
    }

    /** The same response with its headers. */
    ServerReply request(final String method, final String route) throws IOException {
        if (nodes.isEmpty()) {
            final List<String> named = folder == null ? List.of(node) : completeFrom(new ClientFolder(folder));
            readCredentials(named);
            nodes.addAll(named);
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

    private ServerReply requestOnce(final String method, final String route) throws IOException {
        final NodeQuestion question;
        try {
            question = NodeQuestion.to(node, tls, token, NodeQuestion.PATIENCE);
        } catch (final IOException e) {
            throw new IOException(
                    absence(e) + (e.getCause() instanceof SSLException ? "; see --ca" : "; see --node"), e);
        }
        final ServerReply reply;
        try {
            reply = question.send(method, "/cluster/" + route, ANSWERED_WITHIN);
        } catch (final IOException e) {
            throw new Failure(Failure.UNANSWERED, absence(e) + "; see --node");
        }
        if (reply.status() < HttpURLConnection.HTTP_MULT_CHOICE) {
            return reply;
        }
        try (reply) {
            throw new Failure(
                    reply.status(),
                    node + " answers " + reply.status() + detailOf(reply)
                            + (reply.status() == HttpURLConnection.HTTP_UNAUTHORIZED ? "; see --token-file" : ""));
        }
    }

    private String absence(final IOException failure) {
        return "no node answers at " + node + ": " + failure.getMessage();
    }

    /** The status counts even if its body is torn, because the request has reached a node. */
    private String detailOf(final ServerReply problem) {
        try {
            return problem.field("Content-Type").contains("json")
                    ? ": " + json.readTree(problem.bytes()).path("detail").asText()
                    : "";
        } catch (final IOException torn) {
            return "";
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

    /** Reads each file once, since it may be a pipe. */
    private void readCredentials(final List<String> named) throws IOException {
        for (final String each : named) {
            if (!NodeQuestion.isAddress(each)) {
                throw new IOException("--node is " + each + ", must be HOST:PORT");
            }
            if (tls == null && authorities != null && each.startsWith("https://")) {
                tls = TlsSocket.factory(authorities);
            }
        }
        try {
            token = tokenFile == null ? null : TokenLine.firstIn(SavedText.decode(SavedText.read(tokenFile)));
        } catch (final IllegalArgumentException mistake) {
            throw new IOException(tokenFile + " cannot be used: " + mistake.getMessage(), mistake);
        }
    }
}
