/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.config.LinkConfig;
import io.totemic.config.LinksConfig;
import io.totemic.log.NodeLoggers;
import io.totemic.totem.link.LinkStatus;
import io.totemic.totem.link.core.LinkChoice;
import io.totemic.totem.link.core.LinkHealth;
import io.totemic.totem.link.core.PathSearch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import org.slf4j.Logger;

/**
 * Pings the peers on all links, keeps the {@link LinkChoice} of each, and logs what changes. Called only by the loop.
 */
final class LinkMonitor {
    private static final Logger LOG = NodeLoggers.get("totemic.TOTEM");

    private static final String UNSTEADY = "it loses packets again and again; check its cables, cards and switches";

    /** What is known and was reported of one peer. Sets of links have a bit for each number. */
    private static final class Peer {
        private final LinkChoice choice;
        private int chosen;
        private int up;
        private int reportedDown;
        private boolean isReached;
        private long reachedSinceNs;
        private final String[] reportedProblems = new String[LinkConfig.LINKS_MAX];

        Peer(final LinksConfig links) {
            choice = new LinkChoice(links);
            chosen = choice.chosen();
            Arrays.fill(reportedProblems, "");
        }
    }

    private final IntConsumer onFailover;
    private final IntFunction<String> groupProblems;
    private final ProbeFrames frames = new ProbeFrames();
    private UdpLink[] links = {};
    private Peer[] peers = {};

    /**
     * A monitor without links.
     *
     * @param onFailover gets the number of a peer whose frames have moved to another link
     * @param groupProblems says why the peer with a number gets no data by the multicast group; empty if it does
     */
    LinkMonitor(final IntConsumer onFailover, final IntFunction<String> groupProblems) {
        this.groupProblems = groupProblems;
        this.onFailover = onFailover;
    }

    void change(final UdpLink[] newLinks, final LinksConfig config) {
        links = newLinks;
        final PeerAddresses addresses = links[0].addresses();
        peers = Arrays.copyOf(peers, addresses.numbers());
        for (int node = 0; node < peers.length; node++) {
            if (peers[node] == null || !addresses.isPeer(node)) {
                peers[node] = new Peer(config);
            }
            peers[node].choice.change(config);
            peers[node].isReached = false;
        }
    }

    LinkChoice choice(final int node) {
        return peers[node].choice;
    }

    ProbeFrames frames() {
        return frames;
    }

    /** Sends the pings that are due. Returns whether the state or the use of a link has changed. */
    boolean tick(final long nowNs) {
        boolean isChanged = false;
        for (int node = 0; node < peers.length; node++) {
            if (links[0].addresses().isPeer(node)) {
                for (final UdpLink link : links) {
                    final long ping = choice(node).ping(link.number(), nowNs);
                    if (ping != LinkHealth.NO_PING
                            && link.paths() != null
                            && link.paths().ping(node, ping, nowNs) == LinkSocket.NO_WAY) {
                        choice(node).onSendFailed(link.number(), nowNs);
                    }
                }
                isChanged |= review(node, nowNs);
            }
        }
        return isChanged;
    }

    private boolean review(final int node, final long nowNs) {
        final Peer peer = peers[node];
        boolean isChanged = false;
        int up = 0;
        for (final UdpLink link : links) {
            final LinkStatus.State state = state(link, node, nowNs);
            final boolean isConnected = state != LinkStatus.State.DOWN;
            final int bit = 1 << link.number();
            final boolean isNews = link.meter(node).onConnected(isConnected);
            final boolean isOverdue = !isConnected
                    && (peer.reportedDown & bit) == 0
                    && peer.isReached
                    && nowNs - peer.reachedSinceNs
                            > TimeUnit.MILLISECONDS.toNanos(link.config().pingTimeoutMs());
            final String problem = problem(link, node, nowNs);
            final boolean isOtherProblem = !problem.equals(peer.reportedProblems[link.number()]);
            peer.reportedProblems[link.number()] = problem;
            if ((link.isPinged() && (isNews || isOverdue)) || (isOtherProblem && (isConnected || !problem.isEmpty()))) {
                peer.reportedDown = isConnected ? peer.reportedDown & ~bit : peer.reportedDown | bit;
                log(status(link, node, nowNs));
            }
            up |= state == LinkStatus.State.UP ? bit : 0;
            isChanged |= isNews || isOtherProblem;
        }
        final int chosen = peer.choice.chosen();
        if ((chosen & ~peer.chosen) != 0 && (chosen & peer.chosen & up) == 0) {
            onFailover.accept(node);
        }
        if (chosen != peer.chosen) {
            LOG.debug(
                    "Frames to node {} take the links {}",
                    links[0].addresses().node(node),
                    BitSet.valueOf(new long[] {chosen}));
        }
        isChanged |= chosen != peer.chosen || up != peer.up;
        peer.reachedSinceNs = peer.isReached ? peer.reachedSinceNs : nowNs;
        peer.isReached = up != 0;
        peer.chosen = chosen;
        peer.up = up;
        return isChanged;
    }

    private static void log(final LinkStatus status) {
        final String address = status.address().isEmpty() ? "address unknown" : status.address();
        if (!status.problem().isEmpty()) {
            LOG.warn(
                    "Link {} to node {} ({}) is {}: {}",
                    status.link(),
                    status.peer(),
                    address,
                    status.isConnected() ? "impaired" : "down",
                    status.problem());
        } else if (status.isConnected()) {
            LOG.info("Link {} to node {} ({}) is up", status.link(), status.peer(), address);
        } else {
            LOG.warn("Link {} to node {} ({}) is down", status.link(), status.peer(), address);
        }
    }

    private String problem(final UdpLink link, final int node, final long nowNs) {
        if (state(link, node, nowNs) != LinkStatus.State.DOWN) {
            return link.isPinged() && choice(node).health(link.number()).isUnsteady(nowNs)
                    ? UNSTEADY
                    : groupProblems.apply(node);
        }
        final String ofAddresses = link.addressProblem(node);
        return !ofAddresses.isEmpty() || link.paths() == null
                ? ofAddresses
                : link.paths().problem(node, nowNs);
    }

    private LinkStatus.State state(final UdpLink link, final int node, final long nowNs) {
        final LinkHealth health = choice(node).health(link.number());
        // A link that was the only one until now does not go down while its first ping is under way.
        if (!link.isPinged() || (health.isUntried() && link.meter(node).isConnected())) {
            return link.isHeard(node) && link.paths().isProven(node, nowNs)
                    ? LinkStatus.State.UP
                    : LinkStatus.State.DOWN;
        }
        if (health.isDown()) {
            return LinkStatus.State.DOWN;
        }
        return health.isUp() ? LinkStatus.State.UP : LinkStatus.State.DOUBTFUL;
    }

    /**
     * The longest datagram that fits every path that frames take, or may take at any moment: they are cut before a link
     * is chosen.
     */
    int narrowestBytes() {
        int heardBytes = Integer.MAX_VALUE;
        int safeBytes = PathSearch.SAFE_BYTES;
        for (final UdpLink link : links) {
            for (int node = 0; node < peers.length; node++) {
                if (link.isHeard(node)
                        && (choice(node).isChosen(link.number())
                                || !choice(node).health(link.number()).isDown())) {
                    heardBytes = Math.min(heardBytes, link.paths().usableBytes(node));
                }
            }
            if (link.paths() != null) {
                safeBytes = Math.min(safeBytes, link.paths().usableBytes());
            }
        }
        return heardBytes == Integer.MAX_VALUE ? safeBytes : heardBytes;
    }

    /** Each link to each peer. */
    List<LinkStatus> statuses(final long nowNs) {
        final List<LinkStatus> all = new ArrayList<>();
        for (final UdpLink link : links) {
            for (int node = 0; node < peers.length; node++) {
                if (link.addresses().isPeer(node)) {
                    all.add(status(link, node, nowNs));
                }
            }
        }
        all.sort(Comparator.comparingInt(LinkStatus::link).thenComparing(LinkStatus::peer));
        return all;
    }

    private LinkStatus status(final UdpLink link, final int node, final long nowNs) {
        final PathMeter meter = link.meter(node);
        return new LinkStatus(
                link.number(),
                link.addresses().node(node),
                Optional.ofNullable(link.addresses().own()),
                Optional.ofNullable(link.addresses().of(node)),
                state(link, node, nowNs),
                choice(node).isChosen(link.number()),
                link.paths() == null ? 0 : link.paths().usableBytes(node),
                meter.latency(),
                meter.upCount(),
                meter.downCount(),
                meter.traffic(),
                problem(link, node, nowNs));
    }
}
