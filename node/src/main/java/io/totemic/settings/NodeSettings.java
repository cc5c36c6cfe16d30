/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.settings;

import io.totemic.aeron.AeronLinks;
import io.totemic.annotation.InternalApi;
import io.totemic.config.ClusterConfig;
import io.totemic.config.LinksConfig;
import io.totemic.config.NodeConfig;
import io.totemic.config.QuorumConfig;
import io.totemic.config.TotemConfig;
import io.totemic.membership.core.MembershipSettings;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;
import io.totemic.protocol.codec.EnvelopeCodec;
import io.totemic.protocol.codec.FrameLayout;
import io.totemic.protocol.crypto.CipherSuite;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.CryptoModel;
import io.totemic.protocol.crypto.KeyRing;
import io.totemic.protocol.group.CpgSettings;
import io.totemic.protocol.message.KeyState;
import io.totemic.protocol.message.Nodelist;
import io.totemic.quorum.core.DeviceSettings;
import io.totemic.quorum.core.TallyModes;
import io.totemic.quorum.core.VoteQuorumSettings;
import io.totemic.quorum.lease.core.LeaseSettings;
import io.totemic.totem.core.FlowLimits;
import io.totemic.totem.core.LossLimits;
import io.totemic.totem.core.TokenTimers;
import io.totemic.totem.core.TotemSettings;
import io.totemic.totem.keys.core.KeyAgreement;
import io.totemic.totem.link.LinkAddresses;
import io.totemic.totem.link.LinkPlan;
import io.totemic.totem.link.LinkState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The settings of each protocol actor of one node, derived from the configuration of the cluster.
 *
 * @param self this node
 * @param configured the nodelist, in the order of the file
 * @param clusterId included in each frame, so that clusters do not mix
 * @param protection how frames are encrypted; empty if they are not
 * @param membership settings of the membership protocol
 * @param totem settings of message ordering
 * @param quorum settings of votequorum
 * @param groups settings of the group service
 * @param isFenced whether something else fences lost nodes
 * @param links the links that are used
 * @param silenceNs see {@link TotemConfig#silenceMs}
 * @param clientLeaseNs {@code totemic.client_lease}; 0 if the node is no keeper
 */
@InternalApi
public record NodeSettings(
        NodeConfig self,
        List<NodeConfig> configured,
        long clusterId,
        Optional<Protection> protection,
        MembershipSettings membership,
        TotemSettings totem,
        VoteQuorumSettings quorum,
        CpgSettings groups,
        boolean isFenced,
        LinksConfig links,
        long silenceNs,
        long clientLeaseNs) {

    /**
     * How frames are encrypted.
     *
     * @param keys the key of the cluster, followed during a key change by the one that replaces it
     * @param stored how far the key change had progressed when the node last ran
     * @param suite the cipher suite
     * @param model the implementation of the ciphers
     */
    public record Protection(List<ClusterKey> keys, KeyState stored, CipherSuite suite, CryptoModel model) {

        public Protection {
            keys = List.copyOf(keys);
        }
    }

    /**
     * Length of the longest frame on the token and control streams, which Aeron may fragment: a commit token of 384
     * nodes in its envelope.
     */
    private static final int LONGEST_SPLIT_FRAME_BYTES = 16 * 1024;

    /** These settings for a node that tells the others what it runs. */
    public NodeSettings with(final Release release) {
        return new NodeSettings(
                self,
                configured,
                clusterId,
                protection,
                membership.with(release),
                totem,
                quorum,
                groups,
                isFenced,
                links,
                silenceNs,
                clientLeaseNs);
    }

    /**
     * The settings of node {@code self}, whose frames are not encrypted.
     *
     * @param maxFrameBytes length of the longest data frame that the link carries, envelope included
     * @throws IllegalArgumentException if the node is not in the nodelist
     */
    public static NodeSettings of(final ClusterConfig config, final NodeId self, final int maxFrameBytes) {
        return of(config, self, maxFrameBytes, WindowRule.LARGEST_WINDOW_BYTES);
    }

    /**
     * Like {@link #of(ClusterConfig, NodeId, int)}, over a link that buffers only {@code windowBytes} for a receiver
     * that does not read.
     */
    public static NodeSettings of(
            final ClusterConfig config, final NodeId self, final int maxFrameBytes, final int windowBytes) {
        final NodeConfig node = config.nodeList()
                .find(self)
                .orElseThrow(() -> new IllegalArgumentException("node " + self + " is not in the nodelist "
                        + config.nodeList().nodeIds()));
        final TotemConfig totem = config.totem();
        final long tokenNs = nanos(totem.tokenMs());
        return new NodeSettings(
                node,
                config.nodeList().nodes(),
                EnvelopeCodec.clusterId(totem.clusterName()),
                Optional.empty(),
                new MembershipSettings(
                        self,
                        NodeSet.copyOf(config.nodeList().nodeIds()),
                        tokenNs,
                        nanos(totem.tokenRetransmitMs()),
                        nanos(totem.joinMs()),
                        nanos(totem.sendJoinMs()),
                        nanos(totem.consensusMs()),
                        nanos(totem.mergeMs()),
                        ClaimedLevel.ofThisNode(),
                        totem.excludesSick(),
                        Release.UNKNOWN),
                new TotemSettings(
                        self,
                        new TokenTimers(
                                tokenNs,
                                tokenNs / 100 * totem.tokenWarningPercent(),
                                nanos(totem.tokenRetransmitMs()),
                                nanos(totem.heartbeatMs()),
                                nanos(totem.holdMs()),
                                nanos(totem.mergeMs())),
                        new FlowLimits(
                                totem.windowSizeMessages(),
                                totem.maxMessages(),
                                totem.acceleratedWindowMessages(),
                                // During recovery, one frame is encapsulated whole in another.
                                maxFrameBytes - EnvelopeCodec.OVERHEAD - 2 * FrameLayout.MCAST_HEADER_LENGTH,
                                WindowRule.of(totem.maxMessages(), maxFrameBytes, windowBytes)
                                        .visitBytes()),
                        new LossLimits(
                                totem.missCountConst(),
                                totem.failRecvConst(),
                                totem.seqnoUnchangedConst(),
                                totem.cancelTokenHoldOnRetransmit()),
                        0,
                        false),
                quorumSettings(config, self),
                CpgSettings.DEFAULT,
                config.quorum().isFenced(),
                config.links(),
                nanos(totem.silenceMs()),
                nanos(config.system().clientLeaseMs()));
    }

    /**
     * These settings, changed to what {@code config} says of nodes, votes, timers, windows and limits. The length of
     * frames, the bytes of a token visit, the cluster, the keys and the limits of groups remain as they are, because
     * buffers have their size.
     *
     * @throws IllegalArgumentException if this node is not in the nodelist
     */
    public NodeSettings changedTo(final ClusterConfig config) {
        final NodeSettings next = of(config, self.nodeId(), longestDataFrameBytes());
        final FlowLimits flow = next.totem().flow();
        return new NodeSettings(
                next.self(),
                next.configured(),
                clusterId,
                protection,
                next.membership().with(membership.level()).with(membership.release()),
                new TotemSettings(
                        self.nodeId(),
                        next.totem().timers(),
                        new FlowLimits(
                                flow.windowSizeMessages(),
                                flow.maxMessages(),
                                flow.acceleratedWindow(),
                                totem.flow().maxPayloadBytes(),
                                totem.flow().maxVisitBytes()),
                        next.totem().loss(),
                        totem.initialSeq(),
                        totem.mayWrap()),
                next.quorum(),
                groups,
                isFenced,
                next.links(),
                next.silenceNs(),
                clientLeaseNs);
    }

    /**
     * Why this node cannot have the address that {@code next} has for it; empty if it can, or if it has that address.
     * May block, see {@link AeronLinks#refusalOf}.
     */
    public Optional<String> addressRefusal(final ClusterConfig next, final LinkState state) {
        return next.nodeList()
                .find(self.nodeId())
                .flatMap(node -> next.links().all().stream()
                        .filter(link -> !isListening(node.addressOn(link.number()), link.port()))
                        .flatMap(link -> AeronLinks.refusalOf(
                                node.addressOn(link.number()), link.port(), port -> state.holds(link.number(), port))
                                .stream())
                        .findFirst());
    }

    private boolean isListening(final String address, final int port) {
        return links.all().stream()
                .anyMatch(link ->
                        link.port() == port && self.addressOn(link.number()).equals(address));
    }

    /** The votequorum settings of {@code self}, for its start and after the configuration was read again. */
    public static VoteQuorumSettings quorumSettings(final ClusterConfig config, final NodeId self) {
        final QuorumConfig quorum = config.quorum();
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        config.nodeList().nodes().forEach(node -> votes.put(node.nodeId(), node.quorumVotes()));
        return new VoteQuorumSettings(
                self,
                !quorum.provider().isEmpty(),
                votes,
                quorum.expectedVotes(),
                new TallyModes(
                        quorum.twoNode(),
                        quorum.waitForAll(),
                        quorum.lastManStanding(),
                        quorum.tieBreaker(),
                        quorum.allowDownscale(),
                        quorum.expectedVotesTracking()),
                quorum.waitForAllAutomatic(),
                nanos(quorum.lastManStandingWindowMs()),
                quorum.device()
                        .map(device -> new DeviceSettings(
                                device.votes(), nanos(device.timeoutMs()), nanos(device.syncTimeoutMs()))),
                0);
    }

    /** A new ring of the keys that this node seals and opens frames with; empty if frames are not encrypted. */
    public Optional<KeyRing> keyRing() {
        return protection.map(with -> {
            final List<Integer> live = KeyAgreement.liveAtStart(
                    with.keys().stream().map(ClusterKey::keyId).toList(), with.stored());
            return new KeyRing(
                    self.nodeId().value(),
                    with.keys().stream()
                            .filter(key -> live.contains(key.keyId()))
                            .toList(),
                    with.suite(),
                    with.model(),
                    longestFrameBytes());
        });
    }

    /**
     * Length of the longest frame on any stream, envelope included. With a large {@code netmtu}, that is a data frame.
     */
    public int longestFrameBytes() {
        return Math.max(LONGEST_SPLIT_FRAME_BYTES, longestDataFrameBytes());
    }

    private int longestDataFrameBytes() {
        return totem.flow().maxPayloadBytes() + EnvelopeCodec.OVERHEAD + 2 * FrameLayout.MCAST_HEADER_LENGTH;
    }

    /**
     * A copy with the nodes of another nodelist, which contains this node. Votes remain. That list has the addresses of
     * one link, so nodes keep those on the others, and new nodes have none there.
     */
    public NodeSettings withNodes(final List<Nodelist.Entry> nodelist) {
        final Map<NodeId, LinkAddresses> known = LinkPlan.of(links, configured).nodes();
        final LinkAddresses none = new LinkAddresses(List.of());
        // The others may have removed the lowest link.
        final Optional<Integer> matching = links.numbers().stream()
                .filter(each -> nodelist.stream()
                        .anyMatch(entry ->
                                known.getOrDefault(entry.node(), none).on(each).equals(entry.address())))
                .findFirst();
        final int link = matching.orElse(self.link());
        // Or they have added a lower one, whose addresses are of no use here.
        final boolean isOfUnknownLink = matching.isEmpty() && link > 0;
        final List<NodeConfig> nodes = nodelist.stream()
                .map(entry -> new NodeConfig(
                        entry.node(),
                        entry.name(),
                        isOfUnknownLink
                                        && !known.getOrDefault(entry.node(), none)
                                                .on(link)
                                                .isEmpty()
                                ? known.get(entry.node()).byLink()
                                : known.getOrDefault(entry.node(), none)
                                        .with(link, entry.address())
                                        .byLink(),
                        link,
                        1))
                .toList();
        return new NodeSettings(
                nodes.stream()
                        .filter(node -> node.nodeId().equals(self.nodeId()))
                        .findFirst()
                        .orElseThrow(),
                nodes,
                clusterId,
                protection,
                membership.with(NodeSet.copyOf(addresses(nodes).keySet())),
                totem,
                quorum,
                groups,
                isFenced,
                links,
                silenceNs,
                clientLeaseNs);
    }

    /** The nodelist, as other nodes receive it. */
    public List<Nodelist.Entry> nodelist() {
        return configured.stream()
                .map(node -> new Nodelist.Entry(node.nodeId(), node.address(), node.name()))
                .toList();
    }

    /** Host name or address literal of each node. */
    public SortedMap<NodeId, String> addresses() {
        return addresses(configured);
    }

    public static SortedMap<NodeId, String> addresses(final List<NodeConfig> nodes) {
        final TreeMap<NodeId, String> addresses = new TreeMap<>();
        nodes.forEach(node -> addresses.put(node.nodeId(), node.address()));
        return addresses;
    }

    /** The settings of the lease, while the consensus timeout of {@code applied} is in force. */
    public LeaseSettings lease(final MembershipSettings applied) {
        // A node may receive its last token one hold later than those that stay.
        return new LeaseSettings(
                self.nodeId(),
                membership.tokenNs(),
                applied.consensusNs(),
                membership.consensusNs() + totem.timers().holdNs(),
                totem.timers().holdNs(),
                silenceNs,
                clientLeaseNs);
    }

    /** A turn of the ring loop that takes longer counts as a pause. */
    public long lateTurnNs() {
        return Math.min(membership.tokenNs() / 5, silenceNs > 0 ? silenceNs / 2 : Long.MAX_VALUE);
    }

    /** The setting that decides {@link #lateTurnNs}, as the log names it. */
    public String lateTurnSetting() {
        return lateTurnNs() < membership.tokenNs() / 5 ? "totemic.silence" : "token timeout";
    }

    /** See {@link io.totemic.spi.NodeServices#replicaDeadline()}. */
    public Duration replicaLimit() {
        return Duration.ofNanos(silenceNs > 0 ? silenceNs : membership.consensusNs());
    }

    /** See {@code TotemicNode.membershipTimeout}. */
    public Duration membershipTimeout() {
        return Duration.ofNanos(membership.tokenNs() + membership.consensusNs());
    }

    /** A copy with encrypted frames. */
    public NodeSettings with(final Protection newProtection) {
        return new NodeSettings(
                self,
                configured,
                clusterId,
                Optional.of(newProtection),
                membership,
                totem,
                quorum,
                groups,
                isFenced,
                links,
                silenceNs,
                clientLeaseNs);
    }

    /** A copy with other settings of the group service. */
    public NodeSettings with(final CpgSettings newGroups) {
        return new NodeSettings(
                self,
                configured,
                clusterId,
                protection,
                membership,
                totem,
                quorum,
                newGroups,
                isFenced,
                links,
                silenceNs,
                clientLeaseNs);
    }

    /** These settings with another {@code totemic.client_lease}. */
    public NodeSettings withClientLease(final int leaseMs) {
        return new NodeSettings(
                self,
                configured,
                clusterId,
                protection,
                membership,
                totem,
                quorum,
                groups,
                isFenced,
                links,
                silenceNs,
                nanos(leaseMs));
    }

    private static long nanos(final int millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
