/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.codec.EnvelopeCodec;
import io.totemic.protocol.codec.FrameLayout;
import io.totemic.totem.link.LinkPlan;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.agrona.BitUtil;

/**
 * The settings of one node's link over Aeron.
 *
 * @param self this node; must be in {@code plan}
 * @param plan the links, and the addresses of every node; names are resolved later
 * @param netmtuBytes maximum length of a data frame with the headers of IP and UDP, 256..65536; packets are as long as
 *     the path to the peers carries, but never longer than this
 * @param windowBytes maximum number of bytes that one sender may have outstanding, up to 64 MiB; the receive window is
 *     at least this
 * @param dataDestination how data frames reach the peers
 * @param driverDirectory parent of the driver's directory; empty for {@code /dev/shm}, or the temporary directory if
 *     that is missing or too small
 */
public record AeronLinkSettings(
        NodeId self,
        LinkPlan plan,
        int netmtuBytes,
        int windowBytes,
        DataDestination dataDestination,
        Optional<Path> driverDirectory) {

    /** The headers of the protocol need at least this. Where packets are shorter, a frame takes several. */
    private static final int SHORTEST_FRAME_BUDGET_BYTES = 1280;

    private static final int IP_AND_UDP_HEADER_BYTES = 28;
    private static final int FRAME_ALIGNMENT_BYTES = 32;
    private static final int AERON_HEADER_BYTES = 32;
    static final int MAX_AERON_MTU_BYTES = 65504;
    private static final int SOCKET_WINDOWS = 4;
    private static final int MIN_RECEIVE_WINDOW_BYTES = 128 * 1024;
    private static final int MAX_WINDOW_BYTES = 64 * 1024 * 1024;
    private static final int SMALL_MTU_BYTES = 8 * 1024;
    private static final int MESSAGES_PER_TERM = 8;

    public AeronLinkSettings {
        final int port = plan.first().port();
        require(plan.nodes().containsKey(self), "nodelist has no address of this node, " + self);
        require(port >= 1 && port <= 65535, "port is " + port + ", must be 1..65535");
        require(netmtuBytes >= 256 && netmtuBytes <= 65536, "netmtu is " + netmtuBytes + ", must be 256..65536");
        require(
                windowBytes >= 1 && windowBytes <= MAX_WINDOW_BYTES,
                "window is " + windowBytes + " bytes, must be 1.." + MAX_WINDOW_BYTES);
        if (dataDestination instanceof DataDestination.Multicast multicast) {
            require(!plan.links().isRedundant(), "multicast data allows only one link");

            require(resolve(multicast.group()).isMulticastAddress(), multicast.group() + " is not a multicast address");
            require(multicast.ttl() >= 0 && multicast.ttl() <= 255, "ttl is " + multicast.ttl() + ", must be 0..255");
            require(
                    multicast.port() >= 1 && multicast.port() <= 65535 && multicast.port() != port,
                    "multicast port is " + multicast.port() + ", must be 1..65535 and not " + port);
        }
    }

    /** These settings with other nodes and links. */
    AeronLinkSettings with(final LinkPlan newPlan) {
        return new AeronLinkSettings(self, newPlan, netmtuBytes, windowBytes, dataDestination, driverDirectory);
    }

    /** Maximum length of a data frame in bytes. */
    public int maxFrameBytes() {
        return aeronMtuBytes() - AERON_HEADER_BYTES;
    }

    int aeronMtuBytes() {
        final int payloadBytes = Math.min(
                Math.max(netmtuBytes, SHORTEST_FRAME_BUDGET_BYTES) - IP_AND_UDP_HEADER_BYTES, MAX_AERON_MTU_BYTES);
        return payloadBytes / FRAME_ALIGNMENT_BYTES * FRAME_ALIGNMENT_BYTES;
    }

    /** The receive window: at least what a sender may have outstanding, at most half a term. */
    int receiveWindowBytes() {
        return BitUtil.findNextPositivePowerOfTwo(Math.max(windowBytes, MIN_RECEIVE_WINDOW_BYTES));
    }

    /** Receive buffer of a socket: several peers may send while this node does not read. */
    int receiveBufferBytes() {
        return SOCKET_WINDOWS * receiveWindowBytes();
    }

    int sendBufferBytes() {
        return Math.max(receiveWindowBytes(), 2 * MAX_AERON_MTU_BYTES);
    }

    /** Term length of the data stream. */
    int dataTermBytes() {
        return Math.max(
                2 * receiveWindowBytes(),
                Math.max(
                        smallTermBytes(), BitUtil.findNextPositivePowerOfTwo(MESSAGES_PER_TERM * MAX_AERON_MTU_BYTES)));
    }

    /** MTU of the stream to a peer; nearly all tokens and control frames are far shorter. */
    int smallMtuBytes() {
        return Math.min(aeronMtuBytes(), SMALL_MTU_BYTES);
    }

    /** Term length of the stream to a peer; Aeron accepts messages of at most an eighth of it. */
    int smallTermBytes() {
        final int longestBytes = EnvelopeCodec.OVERHEAD
                + FrameLayout.longestWithoutData(plan.nodes().size());
        return BitUtil.findNextPositivePowerOfTwo(MESSAGES_PER_TERM * Math.max(SMALL_MTU_BYTES, longestBytes));
    }

    /** How many logs the streams need while every node is connected once, by the length of their terms. */
    Map<Integer, Integer> logsByTermBytes() {
        final int nodes = plan.nodes().size();
        final Map<Integer, Integer> logs = new TreeMap<>(Map.of(dataTermBytes(), nodes));
        logs.merge(smallTermBytes(), 2 * (nodes - 1), Integer::sum);
        return logs;
    }

    /** The space that the driver's files and these logs take. */
    long neededBytes() {
        final long driverBytes = 12L * 1024 * 1024;
        return driverBytes
                + logsByTermBytes().entrySet().stream()
                        .mapToLong(logs -> 3L * logs.getKey() * logs.getValue())
                        .sum();
    }

    /** The space that the network buffers take, rounded up. */
    public long neededMebibytes() {
        return -Math.floorDiv(-neededBytes(), 1024L * 1024);
    }

    static InetAddress resolve(final String host) {
        try {
            return InetAddress.getByName(host);
        } catch (final UnknownHostException cause) {
            throw new IllegalArgumentException("address " + host + " cannot be resolved", cause);
        }
    }

    private static void require(final boolean holds, final String rule) {
        if (!holds) {
            throw new IllegalArgumentException("link: " + rule);
        }
    }
}
