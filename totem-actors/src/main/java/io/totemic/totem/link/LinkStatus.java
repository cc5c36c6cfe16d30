/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.Shown;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;

/**
 * One link to one peer, as this node sees it.
 *
 * @param source where this node is on the link; empty while that is not known
 * @param target the same of the peer
 * @param state a single link is up while the peer is heard and has recently proved who it is
 * @param isUsed whether frames to the peer take this link
 * @param mtuBytes longest UDP payload that the link is taken to carry
 * @param upCount how often the link has come up
 * @param downCount how often it has gone down
 * @param problem what is wrong with the link beyond its silence, such as who answers instead of the peer; else empty
 */
public record LinkStatus(
        int link,
        NodeId peer,
        Optional<InetSocketAddress> source,
        Optional<InetSocketAddress> target,
        State state,
        boolean isUsed,
        int mtuBytes,
        Latency latency,
        int upCount,
        int downCount,
        Map<Kind, Traffic> traffic,
        String problem) {
    /** How far a link can be relied on. */
    public enum State {
        /** Pings are answered. */
        UP,
        /** Answers are missing, or were a short time ago. */
        DOUBTFUL,
        /** No ping was answered within the timeout. */
        DOWN
    }

    /** What a packet is for, by knet's names. */
    public enum Kind {
        DATA,
        PING,
        PONG,
        PMTU
    }

    /** Round trips of pings; all 0 without a sample. */
    public record Latency(long minNs, long meanNs, long maxNs, int samples) {}

    /**
     * Packets of one kind.
     *
     * @param errors sends that the system refused
     * @param retries sends that found the socket full
     */
    public record Traffic(
            long sentPackets, long sentBytes, long receivedPackets, long receivedBytes, long errors, long retries) {
        private Traffic plus(final Traffic other) {
            return new Traffic(
                    sentPackets + other.sentPackets,
                    sentBytes + other.sentBytes,
                    receivedPackets + other.receivedPackets,
                    receivedBytes + other.receivedBytes,
                    errors + other.errors,
                    retries + other.retries);
        }
    }

    public LinkStatus {
        traffic = Map.copyOf(traffic);
    }

    /** Whether the link is not down. */
    public boolean isConnected() {
        return state != State.DOWN;
    }

    /** For logs and warnings, such as {@code link 1 to node 2 is down}, with the problem if one is known. */
    public String sentence() {
        final String name = "link " + link + " to node " + peer;
        if (problem.isEmpty()) {
            return name + (isConnected() ? " is up" : " is down");
        }
        return name + (isConnected() ? " is impaired: " : " is down: ") + problem;
    }

    /** Packets of all kinds. */
    public Traffic total() {
        return traffic.values().stream().reduce(new Traffic(0, 0, 0, 0, 0, 0), Traffic::plus);
    }

    /** The peer's address in numeric form; empty while it is not known. */
    public String address() {
        return target.map(known -> Shown.address(known.getAddress())).orElse("");
    }
}
