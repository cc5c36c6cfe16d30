/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.Publication;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.totemic.aeron.LinkCounters.Counter;
import io.totemic.config.NodeAddress;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.Shown;
import io.totemic.protocol.crypto.KeyRing;
import io.totemic.protocol.crypto.PingProof;
import io.totemic.totem.link.FrameCounts;
import io.totemic.totem.link.LastWill;
import io.totemic.totem.link.LinkPlan;
import io.totemic.totem.link.LinkState;
import io.totemic.totem.link.Links;
import io.totemic.totem.link.PortTakenException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.slf4j.Logger;

/**
 * {@link Links} over Aeron with an embedded media driver. There is no thread besides the ring loop, which runs driver
 * and client in {@link #drive()}.
 *
 * <p>Aeron neither retransmits nor detects failures here. Frames that it refuses temporarily are queued in order and
 * offered again; frames that cannot be delivered are dropped and counted. If driver or client fails, both are
 * restarted.
 *
 * <p>Created by any thread, then called only by the loop; {@link #counters()} and {@link #wake()} by any thread.
 */
public final class AeronLinks implements Links {

    /** Stands before the address in a {@linkplain #refusalOf refusal} if this host lacks the address. */
    public static final String NO_INTERFACE = "no interface of this host has ";

    private static final Logger LOG = NodeLoggers.get(AeronLinks.class);
    private static final int DATA = 1;
    private static final int FIRST_TOKEN = 2;
    private static final int ROUNDS_PER_DRIVE = 256;
    private static final int DATAGRAMS_PER_DRIVE = 64;
    // A commit token of 384 nodes with its envelope.
    private static final int LONGEST_FRAME_BYTES = 16 * 1024;
    // Whatever netmtu a peer has: one datagram without Aeron's header.
    private static final int LONGEST_DATA_FRAME_BYTES = 65504 - 32;
    private static final long SOCKET_READING_LIMIT_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long RESUBSCRIBE_LIMIT_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long SHORT_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long INSPECTION_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long REBUILD_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final LinkPort port;
    private final DriverDirectory directories;
    private final LinkCounters counters = new LinkCounters();
    private final FrameCounts frameCounts = new FrameCounts();
    private final SocketWatch watch = new SocketWatch();
    private final OutgoingQueue queue;
    private final ControlledMessageHandler queueSender = OutgoingQueue.handlerFor(this::sendQueued);
    private final Map<NodeId, Integer> peers = new TreeMap<>();
    private final AwaitedPeers awaited = new AwaitedPeers(0);
    private Consumer<NodeId> failoverListener = peer -> {};
    private AeronLinkSettings settings;
    private FragmentHandler dataHandler;
    private FragmentHandler peerHandler;

    private AeronSession session;
    private Path directory;
    private Receiver receiver;
    private long nextRebuildNs = System.nanoTime();
    private long nextInspectionNs = System.nanoTime();
    private boolean isChanged;
    private boolean isResubscribing;
    private long resubscribeByNs;
    private boolean isClosed;

    /**
     * Opens the port and the streams to all peers. The link does not fail but waits if a name cannot be resolved, if
     * this host does not have its address yet, or if there is no route to a peer.
     *
     * @throws PortTakenException if another process has this node's port
     */
    public AeronLinks(final AeronLinkSettings settings) {
        this(settings, LinkHost.system());
    }

    AeronLinks(final AeronLinkSettings settings, final LinkHost host) {
        this.settings = settings;
        this.directories = new DriverDirectory(host.freeBytes());
        this.queue = new OutgoingQueue(settings.receiveWindowBytes(), settings.aeronMtuBytes());
        LinkPort opened = null;
        try {
            opened = new LinkPort(settings, host, counters, watch, this::tellFailover);
            port = opened;
            findPeers();
            open();
            identify(0, Optional.empty());
        } catch (final RuntimeException | Error failure) {
            CloseHelper.quietCloseAll(opened, watch);
            throw failure;
        }
    }

    /**
     * Sets the cluster and the keys by which this node proves who it is. Called before the first {@link #drive()}.
     *
     * @param keys empty if frames are not encrypted
     */
    void identify(final long clusterId, final Optional<KeyRing> keys) {
        port.monitor().frames().identify(new PingProof(settings.self(), clusterId, keys));
    }

    private void findPeers() {
        peers.clear();
        final PeerAddresses addresses = port.addresses();
        for (int number = 0; number < addresses.numbers(); number++) {
            if (addresses.isPeer(number)) {
                peers.put(addresses.node(number), number);
            }
        }
        awaited.grow(addresses.numbers());
    }

    @Override
    public void change(final LinkPlan plan) {
        settings = settings.with(plan);
        port.change(settings);
        findPeers();
        isChanged = true;
    }

    /**
     * Tells {@code listener} the state now, and each change of it on the loop. Called before the loop uses these links.
     */
    public void onState(final Consumer<LinkState> listener) {
        port.onState(listener);
    }

    @Override
    public FrameCounts frameCounts() {
        return frameCounts;
    }

    /**
     * Why a node cannot listen at this address; empty if it can. Opens the port for a moment, and may wait for a name
     * server. Called by any thread.
     *
     * @param address as the nodelist has it
     */
    public static Optional<String> refusalOf(final String address, final int portOfLink) {
        return refusalOf(address, portOfLink, any -> false);
    }

    /** The same for a running node, to which the ports that it holds itself are no obstacle. */
    public static Optional<String> refusalOf(
            final String address, final int portOfLink, final Predicate<InetSocketAddress> isHeld) {
        final String host = NodeAddress.hostOf(address);
        final int port = NodeAddress.of(address).portOr(portOfLink);
        try (DatagramChannel socket = DatagramChannel.open()) {
            final InetAddress own = ownAddressOf(host);
            final HostInterface carrier;
            try (InterfaceWatch watch = new InterfaceWatch(own, PeerAddresses.zoneOf(host), HostInterface::having)) {
                carrier = watch.current().orElseThrow(() -> new BindException(NO_INTERFACE + Shown.address(own)));
            }
            final InetSocketAddress wanted = new InetSocketAddress(carrier.scope(own), port);
            socket.bind(isHeld.test(wanted) ? new InetSocketAddress(wanted.getAddress(), 0) : wanted);
            return Optional.empty();
        } catch (final UnknownHostException unknown) {
            return Optional.of("cannot resolve " + host);
        } catch (final IOException | UnsupportedAddressTypeException refused) {
            return Optional.of("cannot listen at " + host + ", UDP port " + port + ": " + refused.getMessage());
        }
    }

    /**
     * The address at which a node with this name or literal would listen on this host. May wait for a name server.
     *
     * @throws UnknownHostException if the name cannot be resolved
     */
    public static InetAddress ownAddressOf(final String host) throws UnknownHostException {
        return PeerAddresses.ownAmong(List.of(InetAddress.getAllByName(host)));
    }

    /** Maximum length of a data frame in bytes. */
    public int maxFrameBytes() {
        return settings.maxFrameBytes();
    }

    /** Counters of what was carried and dropped. Called by any thread. */
    public LinkCounters counters() {
        return counters;
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalArgumentException if the frame is longer than {@link #maxFrameBytes()}
     */
    @Override
    public void multicastData(final DirectBuffer buffer, final int offset, final int length) {
        if (length > maxFrameBytes()) {
            throw new IllegalArgumentException(
                    "data frame is " + length + " bytes, must be at most " + maxFrameBytes());
        }
        if (session == null || peers.isEmpty()) {
            counters.increment(Counter.DROPPED_NOT_CONNECTED);
        } else if (!queue.isEmpty() || !offer(session.data(), Counter.DATA_SENT, buffer, offset, length)) {
            keep(DATA, buffer, offset, length);
        }
    }

    @Override
    public boolean sendToken(final NodeId peer, final DirectBuffer buffer, final int offset, final int length) {
        final Integer number = peers.get(peer);
        if (number == null) {
            return false;
        }
        if (session == null) {
            counters.increment(Counter.DROPPED_NOT_CONNECTED);
        } else if (!isConnected(number)) {
            counters.increment(Counter.DROPPED_NOT_CONNECTED);
            awaited.keep(number, true, buffer, offset, length, System.nanoTime());
        } else {
            awaited.forget(number, true);
            if (!queue.isEmpty()
                    || !session.data().isFlushed()
                    || !offer(session.toPeer(number), Counter.TOKENS_SENT, buffer, offset, length)) {
                keep(FIRST_TOKEN + number, buffer, offset, length);
            }
        }
        return true;
    }

    @Override
    public void onFailover(final Consumer<NodeId> listener) {
        failoverListener = listener;
    }

    private void tellFailover(final int peer) {
        failoverListener.accept(port.addresses().node(peer));
    }

    @Override
    public void broadcastControl(final DirectBuffer buffer, final int offset, final int length) {
        if (session == null) {
            counters.increment(Counter.DROPPED_NOT_CONNECTED);
            return;
        }
        for (final int peer : peers.values()) {
            sendControl(peer, buffer, offset, length);
        }
    }

    @Override
    public void sendControl(final NodeId peer, final DirectBuffer buffer, final int offset, final int length) {
        final Integer number = peers.get(peer);
        if (number == null) {
            return;
        }
        if (session == null) {
            counters.increment(Counter.DROPPED_NOT_CONNECTED);
        } else {
            sendControl(number, buffer, offset, length);
        }
    }

    private void sendControl(final int peer, final DirectBuffer buffer, final int offset, final int length) {
        if (hasRoom(peer)) {
            awaited.forget(peer, false);
        } else {
            awaited.keep(peer, false, buffer, offset, length, System.nanoTime());
        }
        offer(session.toPeer(peer), Counter.CONTROL_SENT, buffer, offset, length);
    }

    @Override
    public void sendBulk(final NodeId peer, final DirectBuffer buffer, final int offset, final int length) {
        final Integer number = peers.get(peer);
        if (number != null && !isClosed) {
            port.sendBulk(number, buffer, offset, length);
        }
    }

    @Override
    public int bulkBytes() {
        return BulkFrames.ENVELOPE_BYTES_MAX;
    }

    private boolean isConnected(final int peer) {
        final OutgoingStream stream = session.toPeer(peer);
        return stream != null && stream.isConnected();
    }

    /** A stream gets its window a moment after it is connected, and refuses all frames until then. */
    private boolean hasRoom(final int peer) {
        return isConnected(peer) && session.toPeer(peer).hasWindow();
    }

    @Override
    public int drive() {
        if (isClosed) {
            return 0;
        }
        try {
            final long nowNs = System.nanoTime();
            port.tend(nowNs);
            if (session == null || session.isDead() || !inspect(nowNs)) {
                return rebuild();
            }
            if (isChanged && session.logs().growFor(settings)) {
                isChanged = false;
                session.change(settings);
            }
            final long datagramsBefore = counters.get(Counter.DATAGRAMS_RECEIVED);
            final int work = session.drive();
            if (isResubscribing) {
                advanceResubscription();
                return work + 1;
            }
            if (session.rejoinIfOverrun(nowNs)) {
                counters.increment(Counter.RESUBSCRIPTIONS);
                dataHandler = newDataAssembler();
            }
            awaited.send(this::hasRoom, this::sendAwaited, System.nanoTime());
            final int taken = takeMoreIn(datagramsBefore);
            return work + taken + tendEarlyRows(taken < DATAGRAMS_PER_DRIVE, nowNs) + sendMore();
        } catch (final RuntimeException | InternalError failure) {
            // An InternalError means that a sparse log has no space on its disk: the next driver uses another place.
            // Any other error concerns the JVM as a whole, and ends the node.
            LOG.warn("Aeron failed and is being restarted: {}", failure.toString());
            counters.increment(Counter.AERON_ERRORS);
            closeSession();
            return 1;
        }
    }

    /** Waiting counts as work, because it is shorter than a sleep. A late datagram may be in a socket that has more. */
    private int tendEarlyRows(final boolean areSocketsEmpty, final long nowNs) {
        if (!port.earlyRows().isWaiting()) {
            return 0;
        }
        if (areSocketsEmpty) {
            port.earlyRows().expire(nowNs);
        }
        return 1;
    }

    /** Looks after the files once a second. Returns false if their directory is gone, so that none can be added. */
    private boolean inspect(final long nowNs) {
        if (nowNs - nextInspectionNs < 0) {
            return true;
        }
        nextInspectionNs = nowNs + INSPECTION_INTERVAL_NS;
        if (!session.hasItsDirectories()) {
            LOG.warn("Somebody has removed files in {}; they are created again", directory);
            return false;
        }
        session.logs().trim(nowNs);
        directories.warnIfFull(directory.getParent());
        return true;
    }

    private void sendAwaited(final int peer, final boolean isToken, final DirectBuffer frame, final int length) {
        offer(session.toPeer(peer), isToken ? Counter.TOKENS_SENT : Counter.CONTROL_SENT, frame, 0, length);
    }

    /**
     * One round of the driver receives one datagram. If the last round has received one, more may be waiting, and
     * another round follows. Returns the number of rounds, because Aeron does not count discarded datagrams as work.
     */
    private int takeMoreIn(final long datagramsBefore) {
        long before = datagramsBefore;
        int taken = 0;
        while (taken < DATAGRAMS_PER_DRIVE
                && counters.get(Counter.DATAGRAMS_RECEIVED) != before
                && !port.bulk().isCrowded()) {
            before = counters.get(Counter.DATAGRAMS_RECEIVED);
            taken++;
            session.driver().receive();
        }
        return taken;
    }

    @Override
    public void flush() {
        if (session != null) {
            session.driver().send();
        }
    }

    private int sendMore() {
        int work = 0;
        for (int i = 0; i < ROUNDS_PER_DRIVE && !queue.isEmpty(); i++) {
            int driven = queue.drain(queueSender) + session.driver().send();
            if (driven == 0) {
                // The sender may be waiting for the conductor, which raises the limits of publications.
                driven = session.driver().turn();
            }
            work += driven;
            if (driven == 0) {
                return work;
            }
        }
        // The other members wait for the frames that follow the token, so all are sent in this turn, not one datagram a
        // turn.
        for (int i = 0; i < ROUNDS_PER_DRIVE && !session.data().isFlushed(); i++) {
            final int driven = session.driver().send();
            work += driven;
            if (driven == 0) {
                break;
            }
        }
        return work;
    }

    @Override
    public int pollData(final Receiver newReceiver, final int limitFrames) {
        if (session == null) {
            return 0;
        }
        receiver = newReceiver;
        return session.pollData(dataHandler, limitFrames);
    }

    @Override
    public int pollTokenAndControl(final Receiver newReceiver, final int limitFrames) {
        if (session == null) {
            return 0;
        }
        receiver = newReceiver;
        return session.pollFromPeers(peerHandler, limitFrames) + port.bulk().poll(receiver);
    }

    /**
     * {@inheritDoc}
     *
     * <p>Only starts it; {@link #drive()} does the rest. First the socket is read until it is empty, for at most 50 ms:
     * a full socket would drop the setup frame that Aeron requests on the first data frame, and Aeron requests it again
     * only after a second.
     */
    @Override
    public void resubscribe() {
        counters.increment(Counter.RESUBSCRIPTIONS);
        isResubscribing = true;
        resubscribeByNs = System.nanoTime() + RESUBSCRIBE_LIMIT_NS;
    }

    @Override
    public boolean sleep(final long waitNs) {
        if (session == null || isResubscribing || !queue.isEmpty()) {
            return false;
        }
        watch.await(waitNs <= SHORT_SLEEP_NS || maySleepLong() ? waitNs : SHORT_SLEEP_NS);
        port.reader().readAll();
        return true;
    }

    /** Pings of redundant links, and the setup of a stream, would come too late after a long sleep. */
    private boolean maySleepLong() {
        return !settings.plan().links().isRedundant() && session.isConnectedTo(peers.size());
    }

    @Override
    public void wake() {
        watch.wake();
    }

    /** Closes client and driver, frees the port and removes the driver's files. May be called again. */
    @Override
    public void close() {
        isClosed = true;
        closeSession();
        port.close();
        watch.close();
    }

    @Override
    public void onLastWill(final Consumer<LastWill> heir) {
        port.onLastWill(heir);
    }

    LinkPort port() {
        return port;
    }

    AeronSession session() {
        return session;
    }

    private void onData(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        // A multicast group also returns the frames of this node.
        if (!session.data().isOpenSession(header.sessionId())) {
            counters.increment(Counter.DATA_RECEIVED);
            receiver.onFrame(buffer, offset, length);
        }
    }

    private void onPeerFrame(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        counters.increment(Counter.TOKENS_AND_CONTROL_RECEIVED);
        receiver.onFrame(buffer, offset, length);
    }

    /**
     * Returns false if the frame was refused temporarily and may be queued; lost frames are counted here.
     *
     * @param stream null if the peer was removed, or added a moment ago
     */
    private boolean offer(
            final OutgoingStream stream,
            final Counter sent,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final long result = stream == null ? Publication.NOT_CONNECTED : stream.offer(buffer, offset, length);
        if (result > 0) {
            counters.increment(sent);
            return true;
        }
        if (result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION) {
            counters.increment(Counter.REFUSED);
            return false;
        }
        counters.increment(Counter.DROPPED_NOT_CONNECTED);
        if (result == Publication.MAX_POSITION_EXCEEDED) {
            counters.increment(Counter.PUBLICATIONS_READDED);
            session.reopen(stream);
        }
        return true;
    }

    private void keep(final int kind, final DirectBuffer buffer, final int offset, final int length) {
        if (!queue.add(kind, buffer, offset, length)) {
            counters.increment(Counter.DROPPED_QUEUE_FULL);
        }
    }

    private boolean sendQueued(final int kind, final DirectBuffer buffer, final int offset, final int length) {
        if (kind == DATA) {
            return offer(session.data(), Counter.DATA_SENT, buffer, offset, length);
        }
        // A round of the driver sends one datagram of each stream, so the token waits until all data before it has been
        // sent.
        return session.data().isFlushed()
                && offer(session.toPeer(kind - FIRST_TOKEN), Counter.TOKENS_SENT, buffer, offset, length);
    }

    private void advanceResubscription() {
        final long beganNs = System.nanoTime();
        boolean isEmpty = false;
        while (!isEmpty && System.nanoTime() - beganNs < SOCKET_READING_LIMIT_NS) {
            isEmpty = session.driver().turn() == 0;
        }
        if (isEmpty || System.nanoTime() - resubscribeByNs > 0) {
            isResubscribing = false;
            newAssemblers();
            session.resubscribe();
        }
    }

    private int rebuild() {
        final boolean wasOpen = session != null;
        closeSession();
        final long now = System.nanoTime();
        if (now - nextRebuildNs < 0) {
            return wasOpen ? 1 : 0;
        }
        nextRebuildNs = now + REBUILD_INTERVAL_NS;
        counters.increment(Counter.REBUILDS);
        LOG.warn("Aeron's driver or client has ended; restarting both");
        open();
        return 1;
    }

    private void open() {
        newAssemblers();
        directory = directories.claim(settings);
        try {
            session = AeronSession.open(settings, port, new LinkErrorLog(counters), directory);
        } catch (final RuntimeException | Error failure) {
            directories.release(directory);
            directory = null;
            throw failure;
        }
    }

    private FragmentHandler newDataAssembler() {
        return new BoundedAssembler(this::onData, LONGEST_DATA_FRAME_BYTES, counters);
    }

    private void newAssemblers() {
        dataHandler = newDataAssembler();
        peerHandler = new BoundedAssembler(this::onPeerFrame, LONGEST_FRAME_BYTES, counters);
    }

    private void closeSession() {
        if (session != null) {
            session.close();
            session = null;
            awaited.forgetAll();
            directories.release(directory);
            directory = null;
        }
    }
}
