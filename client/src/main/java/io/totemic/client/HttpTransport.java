/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.transport.RealTimeTransport;
import io.totemic.client.transport.ServerUrl;
import io.totemic.client.transport.TlsSocket;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.WireJson;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * The real network of a client, on blocking sockets.
 */
final class HttpTransport extends RealTimeTransport {
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int MISDIRECTED = 421;
    private static final int IDLE_CONNECTIONS_MAX = 32;
    private static final String GIVEN_UP = "the batch was given up";

    /** With five nodes behind one address, one batch in a thousand needs more connections, and is repeated later. */
    private static final int MISDIRECTIONS_MAX = 32;

    /** A balancer may pass a connection to a host that has failed, although the client's own node is well. */
    private static final Duration CONNECTED_WITHIN = Duration.ofSeconds(1);

    private static final Duration KEPT_OPEN_EVERY = Duration.ofSeconds(20);
    private static final long HANDSHAKE_MAX_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long LOOKS_APART_MIN_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long LOOKS_APART_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** As long as any attempt to open a session may take. */
    private static final Duration RESOLVED_WITHIN = Duration.ofSeconds(10);

    /** One batch on its way. Whoever takes its connection decides whether that is closed or used again. */
    private static final class Sending {
        /** Whether a lease may depend on it. */
        private final boolean isUrgent;

        /** Whether it asks a node to take a session. */
        private final boolean seeksNode;

        private long looksApartNs = LOOKS_APART_MIN_NS;
        private PooledConnection connection;
        private boolean isAborted;

        private Sending(final List<Call> calls, final boolean isPinned) {
            final Call first = calls.get(0);
            seeksNode =
                    first instanceof SessionCall.OpenSession || (first instanceof SessionCall.CheckStates && !isPinned);
            isUrgent =
                    seeksNode || first instanceof SessionCall.Heartbeat || first instanceof SessionCall.ResumeSession;
        }

        /** Waits a little longer each time, so that batches without a connection do not keep the processors busy. */
        void pause() {
            LockSupport.parkNanos(looksApartNs);
            looksApartNs = Math.min(LOOKS_APART_MAX_NS, looksApartNs + looksApartNs / 4);
        }

        synchronized PooledConnection use(final PooledConnection next) {
            take().ifPresent(PooledConnection::close);
            if (isAborted) {
                next.close();
            } else {
                connection = next;
            }
            return next;
        }

        /** Returns false, and leaves the connection open, if nobody waits for the batch any more. */
        synchronized boolean tryToUse(final PooledConnection next) {
            connection = isAborted ? null : next;
            return !isAborted;
        }

        synchronized Optional<PooledConnection> take() {
            final Optional<PooledConnection> taken = Optional.ofNullable(connection);
            connection = null;
            return taken;
        }

        synchronized boolean isAborted() {
            return isAborted;
        }

        void requireAwaited() throws SocketException {
            if (isAborted()) {
                throw new SocketException(GIVEN_UP);
            }
        }

        synchronized void abort() {
            isAborted = true;
            take().ifPresent(PooledConnection::close);
        }
    }

    /** One server, which may have several nodes behind its name. */
    private final class Server {
        private final ServerUrl url;
        private final Addresses addresses;

        /**
         * For each address, one connection that a line has left, or that a balancer has passed to another node than the
         * client's. So the search for a node, which has little time, often needs no handshake.
         */
        private final Map<InetAddress, PooledConnection> spare = new ConcurrentHashMap<>();

        /** The addresses with which a handshake is under way. */
        private final Set<InetAddress> shaking = ConcurrentHashMap.newKeySet();

        /** Whether two connections to one address may reach different nodes. */
        private volatile boolean mayBeBalanced = names.size() == 1;

        /** Whether even two requests on one connection may. */
        private volatile boolean isBalancedByRequest;

        private Server(final ServerUrl url, final Addresses.Resolver resolver) {
            this.url = url;
            addresses = new Addresses(url.host(), resolver, senders);
            // The name server may be down just when the client has to move here.
            final var _ = addresses.refresh();
        }

        private void onMisdirected(final boolean hadReachedNode) {
            mayBeBalanced = true;
            if (hadReachedNode) {
                isBalancedByRequest = true;
            }
        }

        private void keepSpare(final InetAddress address, final PooledConnection connection) {
            Optional.ofNullable(spare.put(address, connection)).ifPresent(PooledConnection::close);
            if (isClosed) {
                forgetAllBut(List.of());
            }
        }

        private void forgetAllBut(final List<InetAddress> kept) {
            for (final InetAddress address : List.copyOf(spare.keySet())) {
                if (!kept.contains(address)) {
                    Optional.ofNullable(spare.remove(address)).ifPresent(PooledConnection::close);
                }
            }
        }
    }

    /**
     * Keeps the first address that accepts a connection, and looks up nothing after that. Once it is pinned to a node,
     * it keeps only the connections that reach that node.
     */
    private final class PinnedLine implements Line {
        private final Server server;

        /** Null until a connection has been made. */
        private volatile InetAddress address;

        /** The idle connections, the one that was used last first. */
        private final Deque<PooledConnection> idle = new LinkedBlockingDeque<>(IDLE_CONNECTIONS_MAX);

        /** The idle connection that no other call may take from the next heartbeat; null for none. */
        private final AtomicReference<PooledConnection> reserved = new AtomicReference<>();

        private final Openings openings = new Openings(System.nanoTime());

        /** 0 for any. */
        private volatile long node;

        private volatile boolean isAbandoned;
        private volatile boolean hasConnected;

        private PinnedLine(final Server server) {
            this.server = server;
        }

        @Override
        public Runnable send(final List<Call> calls, final Consumer<Response> onResponse) {
            final Sending sending = new Sending(calls, node != 0);
            senders.send(() -> exchange(this, calls, sending), onResponse);
            return sending::abort;
        }

        @Override
        public void pinTo(final long wanted) {
            node = wanted;
        }

        @Override
        public boolean hasConnected() {
            return hasConnected;
        }

        @Override
        public Optional<String> hindrance() {
            if (Senders.lackThreads()) {
                return Optional.of("this process may start no thread, see its limits on processes and memory");
            }
            return server.addresses.known().isEmpty()
                    ? Optional.of("its name cannot be resolved: the name server has not answered yet")
                    : Optional.empty();
        }

        @Override
        public void abandon() {
            isAbandoned = true;
            lines.remove(this);
            unreserve();
            final PooledConnection last = server.mayBeBalanced || isClosed || address == null ? null : idle.poll();
            if (last != null) {
                server.keepSpare(address, last);
            }
            closeIdle();
        }

        private PooledConnection connect(final Sending sending) throws IOException {
            if (address != null) {
                return connect(address, sending);
            }
            final List<InetAddress> all = server.addresses.inTurn(RESOLVED_WITHIN);
            server.forgetAllBut(all);
            for (final Iterator<InetAddress> untried = all.iterator(); ; ) {
                final InetAddress next = untried.next();
                server.addresses.onTried(next);
                try {
                    final PooledConnection connection = connect(next, sending);
                    address = next;
                    return connection;
                } catch (final SocketException refused) {
                    if (!untried.hasNext() || sending.isAborted()) {
                        throw refused;
                    }
                }
            }
        }

        private PooledConnection connect(final InetAddress to, final Sending sending) throws IOException {
            // A node that is slow with the handshake of an earlier attempt would be slower still with two.
            while (sending.seeksNode && !server.mayBeBalanced && server.shaking.contains(to) && !sending.isAborted()) {
                sending.pause();
            }
            sending.requireAwaited();
            final PooledConnection spare = server.spare.get(to);
            if (spare != null && !spare.misses(node) && server.spare.remove(to, spare)) {
                keep(spare);
            }
            if (sending.isUrgent) {
                final PooledConnection own = reserved.getAndSet(null);
                if (own != null && sending.use(own).isUsable()) {
                    return own;
                }
            }
            do {
                for (PooledConnection next = idle.poll(); next != null; next = idle.poll()) {
                    if (sending.use(next).isUsable()) {
                        return next;
                    }
                }
            } while (mustWait(sending));
            return open(to, sending);
        }

        /**
         * A handshake goes on when its batch is given up, and serves a later one. Otherwise a busy node would spend its
         * time on handshakes that are broken off and begun again.
         */
        private PooledConnection open(final InetAddress to, final Sending sending) throws IOException {
            final PooledConnection fresh = sending.use(new PooledConnection(server.url));
            final long beganNs = System.nanoTime();
            try {
                fresh.connect(to, server.mayBeBalanced && node != 0 ? CONNECTED_WITHIN : Duration.ZERO);
                hasConnected = true;
                server.shaking.add(to);
                final var _ = sending.take();
                shakeHands(fresh);
                if (sending.tryToUse(fresh)) {
                    return fresh;
                }
                if (isAbandoned) {
                    server.keepSpare(to, fresh);
                } else {
                    keep(fresh);
                }
                throw new SocketException(GIVEN_UP);
            } finally {
                server.shaking.remove(to);
                openings.onEnded(beganNs, System.nanoTime());
            }
        }

        /** Pauses for a moment, unless this batch may open a connection. */
        private boolean mustWait(final Sending sending) throws SocketException {
            // An opening that fails at once would pass for a quick handshake, and let the next batch begin another.
            sending.requireAwaited();
            if (sending.isUrgent || openings.tryToBegin(System.nanoTime())) {
                return false;
            }
            sending.pause();
            return true;
        }

        private void takeBack(final PooledConnection connection, final Sending sending, final boolean isMisdirected) {
            if (isMisdirected && !server.isBalancedByRequest) {
                server.keepSpare(address, connection);
            } else if (sending.isUrgent) {
                reserve(inTurnWithIdle(connection));
            } else {
                keep(connection);
            }
        }

        /**
         * Heartbeats take turns on two connections, so that neither is closed as idle. Otherwise one change of an entry
         * that all clients watch would cost the node a handshake for each.
         */
        private PooledConnection inTurnWithIdle(final PooledConnection used) {
            final PooledConnection other = idle.peekFirst();
            if (other == null || !other.hasRestedFor(KEPT_OPEN_EVERY) || !idle.remove(other)) {
                return used;
            }
            keep(used);
            return other;
        }

        private void reserve(final PooledConnection connection) {
            if (!reserved.compareAndSet(null, connection)) {
                keep(connection);
            } else if (isAbandoned || isClosed) {
                closeIdle();
            } else {
                lines.add(this);
            }
        }

        private void unreserve() {
            final PooledConnection own = reserved.getAndSet(null);
            if (own != null && !idle.offerFirst(own)) {
                own.close();
            }
        }

        private void keep(final PooledConnection connection) {
            if (!idle.offerFirst(connection)) {
                connection.close();
            }
            if (isAbandoned || isClosed) {
                closeIdle();
            } else {
                lines.add(this);
            }
        }

        private void closeIdle() {
            unreserve();
            closeAll(idle);
        }
    }

    private final List<String> names;
    private final List<Server> servers;

    /** Those that may have idle connections. */
    private final Set<PinnedLine> lines = ConcurrentHashMap.newKeySet();

    /** Null if no server needs it. */
    private final SSLSocketFactory tls;

    private final Supplier<String> token;

    private final Senders senders = new Senders();
    private volatile boolean isClosed;

    HttpTransport(
            final List<ServerUrl> urls,
            final Supplier<String> token,
            final Optional<SSLContext> tls,
            final Addresses.Resolver resolver) {
        this.token = token;
        names = urls.stream().map(ServerUrl::toString).toList();
        servers = urls.stream().map(url -> new Server(url, resolver)).toList();
        // The default context reads all root certificates, which takes long.
        this.tls = urls.stream().anyMatch(ServerUrl::isSecure)
                ? tls.map(SSLContext::getSocketFactory)
                        .orElseGet(() -> (SSLSocketFactory) SSLSocketFactory.getDefault())
                : null;
        // Jackson takes long to start, which must not count against the first server.
        WireJson.prepare();
    }

    @Override
    public List<String> servers() {
        return names;
    }

    @Override
    public Runnable send(final int server, final List<Call> calls, final Consumer<Response> onResponse) {
        final Line line = lineTo(server);
        return line.send(calls, response -> {
            line.abandon();
            onResponse.accept(response);
        });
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
                    "the call has " + json.length + " bytes as JSON, must have at most " + Limits.BODY_BYTES_MAX
                            + ": make fewer changes in one write or transaction");
        }
        boolean mayBeSent = false;
        try {
            for (int tries = 0; tries < MISDIRECTIONS_MAX; tries++) {
                mayBeSent = false;
                final PooledConnection connection = line.connect(sending);
                mayBeSent = true;
                final boolean hadReachedNode = line.node != 0 && connection.reached() == line.node;
                final PooledConnection.Reply reply =
                        connection.post("/client/batch?raw=true", token.get(), line.node, json);
                final boolean isMisdirected = reply.status() == MISDIRECTED;
                if (isMisdirected) {
                    line.server.onMisdirected(hadReachedNode);
                    connection.onMissed(line.node);
                    line.openings.onMissed(System.nanoTime());
                } else if (!hadReachedNode) {
                    connection.onReached(line.node);
                    line.openings.onReached();
                }
                if (calls.get(0) instanceof SessionCall.OpenSession) {
                    line.openings.onSessionOpened(System.nanoTime());
                }
                if (reply.keepsConnection()) {
                    sending.take().ifPresent(used -> line.takeBack(used, sending, isMisdirected));
                }
                if (!isMisdirected) {
                    return reply.status() == HttpURLConnection.HTTP_OK
                            ? new Answered(WireJson.decodeAnswers(reply.body(), calls.size()))
                            : refusalOf(reply);
                }
            }
            return new Failed(Failure.BUSY, "its load balancer keeps choosing other nodes than node " + line.node);
        } catch (final IOException | RuntimeException e) {
            if (!mayBeSent) {
                return unsent(e);
            }
            // What has broken this connection has probably broken the others too.
            line.closeIdle();
            return new Failed(
                    Failure.UNKNOWN,
                    "the connection has failed: " + e + (line.node == 0 ? hintFor(line.server.url) : ""));
        } finally {
            sending.abort();
        }
    }

    private void shakeHands(final PooledConnection connection) throws IOException {
        final Runnable cancelLimit = schedule(HANDSHAKE_MAX_NS, connection::close);
        try {
            connection.shakeHands(tls);
        } catch (final IOException | RuntimeException e) {
            connection.close();
            throw e;
        } finally {
            cancelLimit.run();
        }
    }

    private static String hintFor(final ServerUrl url) {
        return url.isSecure() ? "" : " (if this port speaks TLS, use https://)";
    }

    private static void closeAll(final Deque<PooledConnection> connections) {
        for (PooledConnection next = connections.poll(); next != null; next = connections.poll()) {
            next.close();
        }
    }

    private static Failed unsent(final Exception failure) {
        final Optional<String> refusal = TlsSocket.refusalIn(failure);
        if (refusal.isPresent()) {
            return new Failed(Failure.DENIED, refusal.get());
        }
        if (failure instanceof UnknownHostException) {
            return new Failed(Failure.UNREACHABLE, "its name cannot be resolved");
        }
        return failure instanceof ConnectException
                ? new Failed(Failure.UNREACHABLE, "it accepts no connection")
                : new Failed(Failure.BUSY, "the connection has failed: " + failure);
    }

    private static Failed refusalOf(final PooledConnection.Reply response) {
        final int status = response.status();
        final Optional<String> detail = WireJson.detailOf(response.body());
        final String explanation =
                "HTTP " + status + detail.map(text -> ": " + text).orElse("");
        if (status == HttpURLConnection.HTTP_NOT_FOUND) {
            return new Failed(
                    Failure.DENIED, "HTTP 404: this is no node of Totemic, or one that must first be upgraded to 0.6");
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
        lines.forEach(PinnedLine::closeIdle);
        servers.forEach(server -> server.forgetAllBut(List.of()));
    }
}
