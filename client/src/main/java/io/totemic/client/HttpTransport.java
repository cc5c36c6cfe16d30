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
import java.net.InetAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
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

    /** As long as any attempt to open a session may take. */
    private static final Duration RESOLVED_WITHIN = Duration.ofSeconds(10);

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

        synchronized boolean isAborted() {
            return isAborted;
        }

        synchronized void abort() {
            isAborted = true;
            take().ifPresent(HttpConnection::close);
        }
    }

    /** One server, which may have several nodes behind its name. */
    private final class Server {
        private final ServerUrl url;
        private final Addresses addresses;

        /** The idle connections to each address, the one that was used last first. */
        private final Map<InetAddress, Deque<HttpConnection>> idle = new ConcurrentHashMap<>();

        private Server(final ServerUrl url, final Addresses.Resolver resolver) {
            this.url = url;
            addresses = new Addresses(url.host(), resolver, senders);
            // The name server may be down just when the client has to move here.
            final var unused = addresses.refresh();
        }

        private Deque<HttpConnection> idleTo(final InetAddress address) {
            return idle.computeIfAbsent(address, absent -> new LinkedBlockingDeque<>(IDLE_CONNECTIONS_MAX));
        }

        private void forgetAllBut(final List<InetAddress> kept) {
            for (final InetAddress address : List.copyOf(idle.keySet())) {
                if (!kept.contains(address)) {
                    Optional.ofNullable(idle.remove(address)).ifPresent(HttpTransport::closeAll);
                }
            }
        }
    }

    /** Keeps the first address that accepts a connection, and looks up nothing after that. */
    private final class PinnedLine implements Line {
        private final Server server;

        /** Null until a connection has been made. */
        private volatile InetAddress address;

        private PinnedLine(final Server server) {
            this.server = server;
        }

        @Override
        public Runnable send(final List<Call> calls, final Consumer<Response> onResponse) {
            final Sending sending = new Sending();
            senders.execute(() -> onResponse.accept(exchange(this, calls, sending)));
            return sending::abort;
        }

        private HttpConnection connect(final Sending sending) throws IOException {
            if (address != null) {
                return connect(address, sending);
            }
            final List<InetAddress> all = server.addresses.inTurn(RESOLVED_WITHIN);
            server.forgetAllBut(all);
            for (final Iterator<InetAddress> untried = all.iterator(); ; ) {
                final InetAddress next = untried.next();
                server.addresses.onTried(next);
                try {
                    final HttpConnection connection = connect(next, sending);
                    address = next;
                    return connection;
                } catch (final SocketException refused) {
                    if (!untried.hasNext() || sending.isAborted()) {
                        throw refused;
                    }
                }
            }
        }

        private HttpConnection connect(final InetAddress to, final Sending sending) throws IOException {
            final Deque<HttpConnection> open = server.idleTo(to);
            for (HttpConnection next = open.poll(); next != null; next = open.poll()) {
                if (sending.use(next).isUsable()) {
                    return next;
                }
            }
            final HttpConnection fresh = sending.use(new HttpConnection(server.url));
            fresh.connect(to, tls);
            return fresh;
        }

        private void keep(final HttpConnection connection) {
            if (!server.idleTo(address).offerFirst(connection) || isClosed) {
                connection.close();
            }
        }

        private void closeIdle() {
            Optional.ofNullable(address).map(server.idle::get).ifPresent(HttpTransport::closeAll);
        }
    }

    private final List<String> names;
    private final List<Server> servers;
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

    private volatile boolean isClosed;

    HttpTransport(
            final List<ServerUrl> urls,
            final Supplier<String> token,
            final Optional<SSLContext> tls,
            final Addresses.Resolver resolver) {
        this.token = token;
        names = urls.stream().map(ServerUrl::toString).toList();
        servers = urls.stream().map(url -> new Server(url, resolver)).toList();
        this.tls =
                tls.map(SSLContext::getSocketFactory).orElseGet(() -> (SSLSocketFactory) SSLSocketFactory.getDefault());
        // Jackson takes long to start, which must not count against the first server.
        WireJson.encodeCalls(List.of(new Call.OpenSession(Call.VERSION)));
    }

    @Override
    public List<String> servers() {
        return names;
    }

    @Override
    public Runnable send(final int server, final List<Call> calls, final Consumer<Response> onResponse) {
        return lineTo(server).send(calls, onResponse);
    }

    @Override
    public Line lineTo(final int server) {
        return new PinnedLine(servers.get(server));
    }

    @Override
    public int nodesOfAServerMax() {
        return servers.stream()
                .mapToInt(server -> server.addresses.known().size())
                .reduce(1, Math::max);
    }

    private Response exchange(final PinnedLine line, final List<Call> calls, final Sending sending) {
        final byte[] json = WireJson.encodeCalls(calls);
        if (json.length > Limits.BODY_BYTES_MAX) {
            return new Failed(
                    Failure.DENIED,
                    "the call has " + json.length + " bytes as JSON, must have at most " + Limits.BODY_BYTES_MAX);
        }
        boolean mayBeSent = false;
        try {
            final HttpConnection connection = line.connect(sending);
            mayBeSent = true;
            final HttpReply reply = connection.post("/client/batch?raw=true", token.get(), json);
            if (!reply.isLastOnConnection()) {
                sending.take().ifPresent(line::keep);
            }
            return reply.status() == HttpURLConnection.HTTP_OK
                    ? new Answered(WireJson.decodeAnswers(reply.body(), calls.size()))
                    : refusalOf(reply);
        } catch (final IOException | RuntimeException e) {
            // What has broken this connection has probably broken the others too.
            line.closeIdle();
            return mayBeSent
                    ? new Failed(Failure.UNKNOWN, "the connection has failed: " + e + hintFor(line.server.url))
                    : unsent(e);
        } finally {
            sending.abort();
        }
    }

    private static String hintFor(final ServerUrl url) {
        return url.isSecure() ? "" : " (if this port speaks TLS, use https://)";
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
        servers.forEach(server -> server.forgetAllBut(List.of()));
    }
}
