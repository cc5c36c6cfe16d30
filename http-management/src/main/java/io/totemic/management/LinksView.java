/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.totemic.ClusterView;
import io.totemic.protocol.NodeId;
import io.totemic.totem.link.LinkState;
import io.totemic.totem.link.LinkStatus;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Body of {@code GET /cluster/links}: how one node gets on with the others.
 *
 * @param node the node that answers
 * @param peers the other nodes, in ascending order
 * @param faults links that fail in one direction and so keep nodes off the ring. They are looked for only while a node
 *     calls from outside
 * @param links each link to each peer, ordered by link and peer
 */
@JsonPropertyOrder({"node", "peers", "faults", "links"})
public record LinksView(long node, List<Peer> peers, List<Fault> faults, List<Link> links) {

    /**
     * One link to one peer.
     *
     * @param address of the peer; empty while it is not known
     * @param state {@code up}, {@code doubtful} or {@code down}
     * @param isUsed whether frames to the peer take this link
     * @param latencyUs mean round trip
     * @param mtuBytes longest UDP payload
     * @param downCount how often it has gone down
     */
    @JsonPropertyOrder({"link", "nodeId", "address", "state", "isUsed", "latencyUs", "mtuBytes", "downCount"})
    public record Link(
            int link,
            long nodeId,
            String address,
            String state,
            boolean isUsed,
            long latencyUs,
            int mtuBytes,
            int downCount) {
        private static Link of(final LinkStatus status) {
            return new Link(
                    status.link(),
                    status.peer().unsigned(),
                    status.address(),
                    status.state().name().toLowerCase(Locale.ROOT),
                    status.isUsed(),
                    TimeUnit.NANOSECONDS.toMicros(status.latency().meanNs()),
                    status.mtuBytes(),
                    status.downCount());
        }
    }

    /**
     * Another node.
     *
     * @param isMember whether it is on the ring of the node that answers
     * @param isQuarantined whether it was lost so often, or is heard so badly, that it may not join
     * @param exclusions how often that happened recently
     * @param holdMs for how long it must stay away after the last time
     * @param ignoredFrames number of its frames that were ignored meanwhile
     * @param timesSlow how often the ring had to wait for it
     */
    @JsonPropertyOrder({"nodeId", "isMember", "isQuarantined", "exclusions", "holdMs", "ignoredFrames", "timesSlow"})
    public record Peer(
            long nodeId,
            boolean isMember,
            boolean isQuarantined,
            int exclusions,
            long holdMs,
            long ignoredFrames,
            long timesSlow) {}

    /** Node {@code to} does not hear node {@code from}, although node {@code heardBy} does. */
    @JsonPropertyOrder({"from", "to", "heardBy"})
    public record Fault(long from, long to, long heardBy) {}

    static LinksView of(final ClusterView view, final LinkState state) {
        final Map<NodeId, Long> slow = view.tracker().timesSlow();
        return new LinksView(
                view.self().nodeId().unsigned(),
                view.membership().peers().stream()
                        .map(peer -> new Peer(
                                peer.node().unsigned(),
                                view.membership().members().contains(peer.node()),
                                peer.isQuarantined(),
                                peer.exclusions(),
                                TimeUnit.NANOSECONDS.toMillis(peer.holdNs()),
                                peer.ignoredFrames(),
                                slow.getOrDefault(peer.node(), 0L)))
                        .toList(),
                view.membership().linkFaults().stream()
                        .map(fault -> new Fault(
                                fault.from().unsigned(),
                                fault.to().unsigned(),
                                fault.heardBy().unsigned()))
                        .toList(),
                state.links().stream().map(Link::of).toList());
    }
}
