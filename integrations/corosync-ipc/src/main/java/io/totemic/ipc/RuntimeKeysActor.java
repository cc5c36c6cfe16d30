/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.TotemicNode;
import io.totemic.cmap.Cmap;
import io.totemic.cmap.core.CmapValue;
import io.totemic.ipc.ListenerActor.RingKnown;
import io.totemic.ipc.core.QuorumNews;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumStatus.Flag;
import io.totemic.protocol.QuorumStatus.Mode;
import io.totemic.protocol.VerdictChanged;
import io.totemic.spi.NodeServices;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Publishes the members of the ring and the vote count in the configuration map. Source: cmap_keys(7), runtime.members.
 */
final class RuntimeKeysActor extends AbstractBehavior<VerdictChanged> {

    private final TotemicNode node;
    private final ServedConfiguration configuration;
    private final ActorRef<Cmap.Command> cmap;
    private final ActorRef<RingKnown> listener;
    private final QuorumNews news;
    private final Map<NodeId, Integer> joins = new HashMap<>();

    /** The behaviour. {@code listener} receives {@link RingKnown} once. */
    static Behavior<VerdictChanged> create(
            final TotemicNode node,
            final ServedConfiguration configuration,
            final ActorRef<Cmap.Command> cmap,
            final ActorRef<RingKnown> listener) {
        return Behaviors.setup(context -> new RuntimeKeysActor(context, node, configuration, cmap, listener));
    }

    private RuntimeKeysActor(
            final ActorContext<VerdictChanged> context,
            final TotemicNode node,
            final ServedConfiguration configuration,
            final ActorRef<Cmap.Command> cmap,
            final ActorRef<RingKnown> listener) {
        super(context);
        news = new QuorumNews(NodeServices.of(node).journal().joins()::on);
        this.node = node;
        this.configuration = configuration;
        this.cmap = cmap;
        this.listener = listener;
        node.quorum().subscribe(context.getSelf());
    }

    @Override
    public Receive<VerdictChanged> createReceive() {
        return newReceiveBuilder()
                .onMessage(VerdictChanged.class, changed -> {
                    final boolean isFirst = news.isEmpty();
                    if (news.take(changed.status())) {
                        publish(isFirst);
                    }
                    return this;
                })
                .build();
    }

    private void publish(final boolean isFirst) {
        final List<ClusterAddresses> links = configuration.addressesOnLinks();
        final TreeMap<String, CmapValue> keys = new TreeMap<>();
        for (final NodeId joined : isFirst ? news.status().members() : news.joined()) {
            final String prefix = "runtime.members." + joined + ".";

            keys.put(
                    prefix + "ip",
                    CmapValue.string(links.stream()
                            .map(on -> "r(" + on.link() + ") ip(" + on.text(joined) + ") ")
                            .collect(Collectors.joining())));
            // Corosync 2's name. Without it, crmsh 4.4 leaves a removed node in the nodelist.
            keys.put("runtime.totem.pg.mrp.srp.members." + joined + ".ip", keys.get(prefix + "ip"));
            keys.put(prefix + "join_count", CmapValue.u32(joins.merge(joined, 1, Integer::sum)));
            keys.put(prefix + "status", CmapValue.string("joined"));
        }
        for (final NodeId left : news.left().minus(news.joined())) {
            keys.put("runtime.members." + left + ".status", CmapValue.string("left"));
        }
        if (news.isCounted()) {
            addVotes(keys, news.status());
        }
        if (isFirst) {
            configuration.publishVersions(news.status().members());
        }
        cmap.tell(new Cmap.Publish(keys));
        if (isFirst) {
            listener.tell(new RingKnown());
        }
    }

    private void addVotes(final Map<String, CmapValue> keys, final QuorumStatus status) {
        final boolean isWaitingForAll = status.nodes().stream()
                .anyMatch(
                        each -> each.node().equals(node.self()) && each.flags().contains(Flag.WAITING_FOR_ALL));
        final String prefix = "runtime.votequorum.";
        keys.put(prefix + "this_node_id", CmapValue.u32(node.self().unsigned()));
        keys.put(prefix + "two_node", CmapValue.u8(status.modes().contains(Mode.TWO_NODE) ? 1 : 0));
        keys.put(prefix + "ev_barrier", CmapValue.u32(status.verdict().expectedVotes()));
        keys.put(prefix + "wait_for_all_status", CmapValue.u8(isWaitingForAll ? 1 : 0));
        if (status.verdict().isQuorate()) {
            keys.put(
                    prefix + "lowest_node_id",
                    CmapValue.u32(status.members().get(0).unsigned()));
            keys.put(
                    prefix + "highest_node_id",
                    CmapValue.u32(
                            status.members().get(status.members().size() - 1).unsigned()));
        }
    }
}
