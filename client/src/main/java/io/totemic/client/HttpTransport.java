/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.DaemonThreads;
import io.totemic.client.wire.Call;
import io.totemic.client.wire.HttpReply;
import io.totemic.client.wire.Limits;
import io.totemic.client.wire.RealTimeTransport;
import io.totemic.client.wire.WireJson;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * The real network of a client, on blocking sockets. The HTTP client of Java 17 cannot be closed, so the connections of
 * clients that are gone would fill the budget of their node.
 */
final class HttpTransport extends RealTimeTransport {
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int IDLE_CONNECTIONS_MAX = 32;

    /** One batch on its way. Whoever takes its connection decides whether that is closed or used again. */
    private static final class Sending {
        private HttpConnection connection;
        private boolean isAborted;

        synchronized HttpConnection use(final HttpConnection next) {
            take().ifPresent(HttpConnection::close);
            if (isAborted) {
                next.close();
            } else {
                connection = next;
            }
            return next;
        }

        synchronized Optional<HttpConnection> take() {
            final Optional<HttpConnection> taken = Optional.ofNullable(connection);
            connection = null;
            return taken;
        }

        synchronized void abort() {
            isAborted = true;
            take().ifPresent(HttpConnection::close);
        }
    }

    private final List<String> servers;
    private final List<URI> urls;
    private final SSLSocketFactory tls;
    private final Supplier<String> token;

    /** One thread for each batch under way.  */
    private final ExecutorService senders = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_S,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new DaemonThreads("totemic-client-sender"));

    /** The idle connections to each server, the one that was used last first. */
    private final List<Deque<HttpConnection>> idle;

    private volatile boolean isClosed;

    HttpTransport(final List<URI> urls, final Supplier<String> token, final Optional<SSLContext> tls) {
        this.token = token;
        servers = urls.stream().map(URI::toString).toList();
        this.urls = urls;
        this.tls =
                tls.map(SSLContext::getSocketFactory).orElseGet(() -> (SSLSocketFactory) SSLSocketFactory.getDefault());
        idle = urls.stream()
                .<Deque<HttpConnection>>map(url -> new LinkedBlockingDeque<>(IDLE_CONNECTIONS_MAX))
                .toList();
        // Jackson takes long to start, which must not count against the first server.
        WireJson.encodeCalls(List.of(new Call.OpenSession(Call.VERSION)));
    }

    @Override
    public List<String> servers() {
        return servers;
    }

    @Override
    public Runnable send(final int server, final List<Call> calls, final Consumer<Response> onResponse) {
        final Sending sending = new Sending();
        senders.execute(() -> onResponse.accept(exchange(server, calls, sending)));
        return sending::abort;
    }

    private Response exchange(final int server, final List<Call> calls, final Sending sending) {
        final byte[] json = WireJson.encodeCalls(calls);
        if (json.length > Limits.BODY_BYTES_MAX) {
            return new Failed(
                    Failure.DENIED,
                    "the call has " + json.length + " bytes as JSON, must have at most " + Limits.BODY_BYTES_MAX);
        }
        boolean mayBeSent = false;
        try {
            final HttpConnection connection = connect(server, sending);
            mayBeSent = true;
            final HttpReply reply = connection.post("/client/batch?raw=true", token.get(), json);
            if (!reply.isLastOnConnection()) {
                sending.take().ifPresent(free -> keep(server, free));
            }
            return reply.status() == HttpURLConnection.HTTP_OK
                    ? new Answered(WireJson.decodeAnswers(reply.body(), calls.size()))
                    : refusalOf(reply);
        } catch (final IOException | RuntimeException e) {
            // What has broken this connection has probably broken the others too.
            closeAll(idle.get(server));
            return mayBeSent
                    ? new Failed(Failure.UNKNOWN, "the connection has failed: " + e + hintFor(server))
                    : unsent(e);
        } finally {
            sending.abort();
        }
    }

    private String hintFor(final int server) {
        return urls.get(server).getScheme().equals("http") ? " (if this port speaks TLS, use https://)" : "";
    }

    private HttpConnection connect(final int server, final Sending sending) throws IOException {
        final Deque<HttpConnection> open = idle.get(server);
        for (HttpConnection next = open.poll(); next != null; next = open.poll()) {
            if (sending.use(next).isUsable()) {
                return next;
            }
        }
        final HttpConnection fresh = sending.use(new HttpConnection(urls.get(server)));
        fresh.connect(tls);
        return fresh;
    }

    private void keep(final int server, final HttpConnection connection) {
        if (!idle.get(server).offerFirst(connection) || isClosed) {
            connection.close();
        }
    }

    private static void closeAll(final Deque<HttpConnection> connections) {
        for (HttpConnection next = connections.poll(); next != null; next = connections.poll()) {
            next.close();
        }
    }

    private static Failed unsent(final Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return new Failed(
                        Failure.DENIED,
                        "its certificate must have its name, and come from an authority in the CA file of the client: "
                                + cause.getMessage());
            }
            if (cause instanceof UnknownHostException) {
                return new Failed(Failure.UNREACHABLE, "its name cannot be resolved");
            }
        }
        return failure instanceof ConnectException
                ? new Failed(Failure.UNREACHABLE, "it accepts no connection")
                : new Failed(Failure.BUSY, "the connection has failed: " + failure);
    }

    private static Failed refusalOf(final HttpReply response) {
        final int status = response.status();
        final Optional<String> detail = WireJson.detailOf(response.body());
        final String explanation =
                "HTTP " + status + detail.map(text -> ": " + text).orElse("");
        if (status == HttpURLConnection.HTTP_NOT_FOUND) {
            return new Failed(Failure.DENIED, "HTTP 404: this is no node of Totemic, or its build knows no clients");
        }
        if (status == HttpURLConnection.HTTP_BAD_REQUEST) {
            return new Failed(Failure.MALFORMED, explanation);
        }
        // A proxy may answer with 5xx after it has passed the request on.
        if (status >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
            return new Failed(Failure.UNKNOWN, explanation);
        }
        return new Failed(
                status == TOO_MANY_REQUESTS || status == HttpURLConnection.HTTP_CLIENT_TIMEOUT
                        ? Failure.BUSY
                        : Failure.DENIED,
                explanation);
    }

    @Override
    public void close() {
        isClosed = true;
        idle.forEach(HttpTransport::closeAll);
    }
}
