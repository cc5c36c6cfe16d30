/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.aeron.LinkCounters.Counter;
import io.totemic.log.NodeLoggers;
import io.totemic.totem.link.PortTakenException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.slf4j.Logger;

/**
 * The one UDP port of a node on a link. Everything is sent from it and received on it, so a firewall that passes this
 * port passes everything, whether it is stateful or not. If data goes to a multicast group, the group's port is
 * received as well.
 *
 * <p>The port opens when this host has the node's address. Until then, and where there is no route to a peer, frames
 * are lost, as they could be in the network. Called only by the loop.
 */
final class LinkSocket implements AutoCloseable {

    /** There is no route to the peer, or its address is not known yet. */
    static final int NO_WAY = -1;

    /** The kernel did not accept the batch, but may accept each datagram by itself. */
    static final int NOT_CUT = -2;

    private static final Logger LOG = NodeLoggers.get("totemic.TOTEM");

    /** The former address is kept until nothing has arrived there for this time: not all nodes may know the new one. */
    static final long FORMER_KEPT_NS = TimeUnit.MINUTES.toNanos(1);

    private final AeronLinkSettings settings;
    private final SegmentationOffload offload;
    private final LinkCounters counters;
    private final SocketWatch watch;
    private DatagramChannel socket;
    private DatagramChannel group;
    private DatagramChannel former;
    private InetSocketAddress formerOwn;
    private long formerUntilNs;
    private boolean isFormerUsed;
    private InetSocketAddress own;

    /** All that are open. */
    private DatagramChannel[] sources = {};

    private int lastSource;
    private int segmentBytes;
    private boolean isWaitReported;

    LinkSocket(
            final AeronLinkSettings settings,
            final SegmentationOffload offload,
            final LinkCounters counters,
            final SocketWatch watch) {
        this.settings = settings;
        this.offload = offload;
        this.counters = counters;
        this.watch = watch;
    }

    boolean isOpen() {
        return socket != null;
    }

    /** Where frames are received; null if the port is not open. */
    InetSocketAddress own() {
        return own;
    }

    /** {@link #own}, and the former address while it is kept. */
    Stream<InetSocketAddress> held() {
        return Stream.of(own, formerOwn).filter(Objects::nonNull);
    }

    /**
     * Opens the port if this host has the address; otherwise logs that once and returns false. If the port was open at
     * another address, frames are received there too for some time, because peers may still send to it.
     *
     * @throws PortTakenException if another process has the port
     */
    boolean open(final InetSocketAddress address, final long nowNs) {
        if (address.equals(formerOwn)) {
            // The node moves back, and must not wait for a port that it holds itself.
            closeFormer();
        }
        final boolean isIpv6 = address.getAddress() instanceof Inet6Address;
        DatagramChannel opened = null;
        try {
            opened = DatagramChannel.open(isIpv6 ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET);
            opened.configureBlocking(false);
            setBuffers(opened);
            LinuxSocketOptions.neverFragment(opened, isIpv6);
            if (offload.isOn()) {
                LinuxSocketOptions.joinSegments(opened);
            }
            opened.bind(address);
            if (settings.dataDestination() instanceof DataDestination.Multicast multicast) {
                final DatagramChannel joined = join(opened, address, multicast);
                watch.add(joined);
                CloseHelper.quietClose(group);
                group = joined;
            }
            watch.add(opened);
            CloseHelper.quietClose(former);
            former = socket;
            formerOwn = own;
            formerUntilNs = nowNs + FORMER_KEPT_NS;
            socket = opened;
            own = address;
            segmentBytes = 0;
            isWaitReported = false;
            findSources();
            return true;
        } catch (final BindException refused) {
            CloseHelper.quietCloseAll(opened);
            if (isHere(address.getAddress())) {
                throw new PortTakenException(address.getAddress().getHostAddress(), address.getPort(), refused);
            }
            if (!isWaitReported) {
                isWaitReported = true;
                LOG.warn(
                        "No interface of this host has this node's address {} yet; the node waits for it",
                        address.getAddress().getHostAddress());
            }
            return false;
        } catch (final IOException failure) {
            CloseHelper.quietCloseAll(opened);
            throw new UncheckedIOException("cannot open a UDP socket", failure);
        }
    }

    private void findSources() {
        sources = Stream.of(socket, group, former).filter(Objects::nonNull).toArray(DatagramChannel[]::new);
        watch.forgetClosed();
    }

    /** Gives up the former address if nothing arrives there any longer. */
    void tend(final long nowNs) {
        if (former != null && nowNs - formerUntilNs >= 0) {
            if (isFormerUsed) {
                isFormerUsed = false;
                formerUntilNs = nowNs + FORMER_KEPT_NS;
                return;
            }
            closeFormer();
        }
    }

    private void closeFormer() {
        CloseHelper.quietClose(former);
        former = null;
        formerOwn = null;
        findSources();
    }

    /** Whether this host has the address, so that some port can be bound there. */
    static boolean isHere(final InetAddress address) {
        try (DatagramChannel any = DatagramChannel.open(
                address instanceof Inet6Address ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET)) {
            any.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (final IOException | UnsupportedOperationException refused) {
            return false;
        }
    }

    private void setBuffers(final DatagramChannel opened) throws IOException {
        ReceiveBuffer.set(opened, settings.receiveBufferBytes());
        opened.setOption(StandardSocketOptions.SO_SNDBUF, settings.sendBufferBytes());
    }

    private DatagramChannel join(
            final DatagramChannel sender, final InetSocketAddress own, final DataDestination.Multicast multicast)
            throws IOException {
        final NetworkInterface network = interfaceOf(own.getAddress());
        sender.setOption(StandardSocketOptions.IP_MULTICAST_IF, network);
        final InetSocketAddress data = multicast.dataAddress();
        final DatagramChannel joined = DatagramChannel.open(
                data.getAddress() instanceof Inet6Address ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET);
        joined.configureBlocking(false);
        setBuffers(joined);
        if (offload.isOn()) {
            LinuxSocketOptions.joinSegments(joined);
        }
        // All nodes of a host share the port of the group.
        joined.setOption(StandardSocketOptions.SO_REUSEADDR, true);
        joined.bind(new InetSocketAddress(data.getPort()));
        for (final InetSocketAddress each : List.of(data, multicast.controlAddress())) {
            joined.join(each.getAddress(), network);
        }
        return joined;
    }

    private static NetworkInterface interfaceOf(final InetAddress own) throws IOException {
        final NetworkInterface network = NetworkInterface.getByInetAddress(own);
        // 127.0.0.2 and above are not the address of any interface.
        return network == null && own.isLoopbackAddress()
                ? NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress())
                : network;
    }

    /** Receives one datagram, or several that were joined. Returns the source, or null if there is none. */
    InetSocketAddress receive(final ByteBuffer buffer) {
        InetSocketAddress source = null;
        buffer.clear();
        for (int i = 0; i < sources.length && source == null; i++) {
            lastSource = (lastSource + 1) % sources.length;
            source = receive(sources[lastSource], buffer);
            isFormerUsed |= source != null && sources[lastSource] == former;
        }
        return source;
    }

    private InetSocketAddress receive(final DatagramChannel from, final ByteBuffer buffer) {
        buffer.clear();
        try {
            final InetSocketAddress source = (InetSocketAddress) from.receive(buffer);
            if (source != null) {
                counters.increment(Counter.DATAGRAMS_RECEIVED);
            }
            return source;
        } catch (final IOException failure) {
            counters.increment(Counter.SOCKET_ERRORS);
            buffer.clear();
            return null;
        }
    }

    /** Sends one datagram. Returns its length, 0 if the socket is full, or {@link #NO_WAY}. */
    int send(final ByteBuffer datagram, final InetSocketAddress to) {
        if (socket == null || to == null) {
            return NO_WAY;
        }
        if (segmentBytes > 0 && datagram.remaining() > segmentBytes) {
            cutAt(0);
        }
        try {
            return socket.send(datagram, to);
        } catch (final IOException | UnsupportedAddressTypeException noWay) {
            counters.increment(Counter.UNREACHABLE);
            return NO_WAY;
        }
    }

    /**
     * Sends a batch of datagrams, each {@code eachBytes} long except for the last. Returns the same as {@link #send},
     * or {@link #NOT_CUT}.
     */
    int sendCut(final ByteBuffer datagrams, final int eachBytes, final InetSocketAddress to) {
        if (socket == null || to == null) {
            return NO_WAY;
        }
        if (segmentBytes != eachBytes && !cutAt(eachBytes)) {
            return NOT_CUT;
        }
        try {
            return socket.send(datagrams, to);
        } catch (final IOException | UnsupportedAddressTypeException refused) {
            return NOT_CUT;
        }
    }

    private boolean cutAt(final int bytes) {
        final boolean isSet = LinuxSocketOptions.segmentBytes(socket, bytes);
        segmentBytes = isSet ? bytes : segmentBytes;
        return isSet;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(socket, group, former);
        socket = null;
        group = null;
        former = null;
        formerOwn = null;
        own = null;
        sources = new DatagramChannel[0];
        watch.forgetClosed();
    }
}
