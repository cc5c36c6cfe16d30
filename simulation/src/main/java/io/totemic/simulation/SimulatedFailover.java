/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.config.LinksConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.totem.link.core.LinkChoice;
import io.totemic.totem.link.core.LinkHealth;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The redundant links of one start of a node: the real {@link LinkChoice}, whose pings are answered at once unless
 * their way is cut. A node with a single link schedules nothing.
 */
final class SimulatedFailover {
    private static final long TICK_NS = 25_000_000L;

    private final NodeId self;
    private final SimulatedNetwork network;
    private final SimulatedScheduling scheduling;
    private final SortedMap<NodeId, LinkChoice> choices = new TreeMap<>();
    private List<Integer> links = List.of(0);
    private boolean isTicking;
    private Consumer<NodeId> listener = peer -> {};

    SimulatedFailover(final NodeId self, final SimulatedNetwork network, final SimulatedScheduling scheduling) {
        this.self = self;
        this.network = network;
        this.scheduling = scheduling;
    }

    void change(final LinksConfig config, final NodeSet peers) {
        links = config.numbers();
        choices.keySet().removeIf(peer -> !peers.contains(peer) || !config.isRedundant());
        if (config.isRedundant()) {
            peers.forEach(peer -> choices.computeIfAbsent(peer, added -> new LinkChoice(config))
                    .change(config));
            if (!isTicking) {
                tick();
            }
        }
    }

    /** The links that frames to a peer take, one bit for each. */
    int chosen(final NodeId peer) {
        final LinkChoice choice = choices.get(peer);
        return choice == null ? 1 << links.get(0) : choice.chosen();
    }

    void onFailover(final Consumer<NodeId> newListener) {
        listener = newListener;
    }

    void close() {
        choices.clear();
    }

    private void tick() {
        choices.forEach((peer, choice) -> {
            final int before = choice.chosen();
            for (final int link : links) {
                final long ping = choice.ping(link, scheduling.nowNs());
                if (ping != LinkHealth.NO_PING
                        && network.carries(link, self, peer)
                        && network.carries(link, peer, self)) {
                    choice.onAnswer(link, ping, scheduling.nowNs());
                }
            }
            if ((choice.chosen() & ~before) != 0) {
                listener.accept(peer);
            }
        });
        isTicking = !choices.isEmpty();
        if (isTicking) {
            scheduling.schedule(TICK_NS, this::tick);
        }
    }
}
