/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.aeron.LinkCounters.Counter;
import io.totemic.protocol.Shown;
import io.totemic.totem.link.PortTakenException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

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

    /** The former address is kept until nothing has arrived there for this time: not all nodes may know the new one. */
    static final long FORMER_KEPT_NS = TimeUnit.MINUTES.toNanos(1);

    private final AeronLinkSettings settings;
    private final SegmentationOffload offload;
    private final LinkCounters counters;
    private final SocketWatch watch;
    private DatagramChannel socket;
    private GroupSocket group;
    private DatagramChannel former;
    private InetSocketAddress formerOwn;
    private long formerUntilNs;
    private boolean isFormerUsed;
    private InetSocketAddress own;

    /** All that are open. */
    private DatagramChannel[] sources = {};

    private int lastSource;
    private int segmentBytes;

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

    /** The socket that sends; for tests. */
    DatagramChannel channel() {
        return socket;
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
     * Opens the port if this host has the address; otherwise returns false. If the port was open at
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
        GroupSocket joined = null;
        try {
            opened = DatagramChannel.open(isIpv6 ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET);
            prepare(opened);
            LinuxSocketOptions.neverFragment(opened, isIpv6);
            opened.bind(address);
            if (settings.dataDestination() instanceof DataDestination.Multicast multicast) {
                joined = new GroupSocket(multicast, address.getAddress(), opened);
                prepare(joined.channel());
                watch.add(joined.channel());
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

            findSources();
            return true;
        } catch (final BindException refused) {
            CloseHelper.quietCloseAll(opened, joined);
            // Not isHere: this runs on the loop each second, and listing the interfaces can take long.
            if (canBind(address.getAddress())) {
                throw new PortTakenException(Shown.address(address.getAddress()), address.getPort(), refused);
            }
            checkLoopback(address.getAddress(), refused);
            return false;
        } catch (final IOException failure) {
            CloseHelper.quietCloseAll(opened, joined);
            throw new UncheckedIOException("cannot open a UDP socket", failure);
        }
    }

    /** macOS has only 127.0.0.1 on its loopback interface, and waiting would not change that. */
    private static void checkLoopback(final InetAddress missing, final BindException refused) {
        if (missing instanceof Inet4Address
                && missing.isLoopbackAddress()
                && canBind(InetAddress.getLoopbackAddress())) {
            throw new UncheckedIOException(
                    "this host lacks the loopback address " + Shown.address(missing) + ": give the nodes ports of their"
                            + " own, as in 127.0.0.1:5401 and 127.0.0.1:5402, or on macOS run sudo ifconfig lo0 alias "
                            + Shown.address(missing),
                    refused);
        }
    }

    private void findSources() {
        sources = Stream.of(socket, group == null ? null : group.channel(), former)
                .filter(Objects::nonNull)
                .toArray(DatagramChannel[]::new);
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

    /** Whether an interface of this host has the address, and some port can be bound there. */
    static boolean isHere(final InetAddress address) {
        return canBind(address) && !HostInterface.having(address).isEmpty();
    }

    private static boolean canBind(final InetAddress address) {
        try (DatagramChannel any = DatagramChannel.open(
                address instanceof Inet6Address ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET)) {
            any.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (final IOException | UnsupportedOperationException refused) {
            return false;
        }
    }

    private void prepare(final DatagramChannel opened) throws IOException {
        opened.configureBlocking(false);
        if (offload.isOn()) {
            LinuxSocketOptions.joinSegments(opened);
        }
        ReceiveBuffer.set(opened, settings.receiveBufferBytes());
        ReceiveBuffer.askFor(opened, StandardSocketOptions.SO_SNDBUF, settings.sendBufferBytes());
    }

    /** Whether the kernel has tied the open port to the index of an interface. */
    boolean isTiedToInterface() {
        return isOpen() && (group != null || HostInterface.isNeededFor(own.getAddress()));
    }

    /** Receives one datagram, or several that were joined. Returns the source, or null if there is none. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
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
            if (segmentBytes > 0 && cutAt(0)) {
                // Where the kernel cannot cut, as on IPsec or without checksum offload, it refuses short datagrams too.
                return send(datagram, to);
            }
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
