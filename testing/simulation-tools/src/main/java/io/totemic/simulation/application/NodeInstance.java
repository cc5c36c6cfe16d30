/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.lock.Election;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockEngine;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.protocol.NodeId;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The application on one start of an embedded node. */
final class NodeInstance extends Instance {
    private final TotemicNode totemic;
    private final Hosts hosts;
    private final MapSettings<String, String> mapSettings;
    private final Locks locks;
    private final Map<String, SharedMap<String, String>> maps = new TreeMap<>();
    private final List<Runnable> hungListeners = new ArrayList<>();
    private boolean areListenersHanging;

    NodeInstance(final TotemicNode totemic, final Stage stage, final MapSettings<String, String> mapSettings) {
        super("node " + totemic.self(), stage, totemic.self().value() % 2 == 0);
        this.totemic = totemic;
        hosts = stage.hosts();
        this.mapSettings = mapSettings;
        locks = Locks.open(totemic, LockEngine.DEFAULT_TABLE);
    }

    TotemicNode totemic() {
        return totemic;
    }

    /** The thread for the listeners of roles, which runs in the steps of this process unless it hangs. */
    Executor listeners() {
        return task -> {
            if (areListenersHanging) {
                hungListeners.add(task);
            } else {
                soon(task);
            }
        };
    }

    void setListenersHanging(final boolean areHanging) {
        areListenersHanging = areHanging;
        final List<Runnable> waiting = List.copyOf(hungListeners);
        hungListeners.clear();
        waiting.forEach(listeners()::execute);
    }

    @Override
    boolean isAlive() {
        return hosts.runs(totemic);
    }

    @Override
    boolean isRunning() {
        return isAlive() && !hosts.isPaused(totemic.self());
    }

    @Override
    Optional<NodeId> node() {
        return Optional.of(totemic.self());
    }

    @Override
    CompletionStage<Optional<Grant>> acquire(final String key, final Duration patience) {
        return locks.acquire(spell(key), Mode.EXCLUSIVE, patience)
                .thenApply(attempt -> attempt instanceof Locks.Held held
                        ? Optional.of(new Grant(held.token(), held::isHeld, held.whenLost(), held::close))
                        : Optional.empty());
    }

    @Override
    Election election(final String name) {
        return LeaderElection.open(totemic, spell(name));
    }

    @Override
    SharedMap<String, String> map(final String name) {
        maps.values().removeIf(SharedMap::isClosed);
        return maps.computeIfAbsent(name, absent -> ReplicatedMap.open(totemic, spell(name), mapSettings));
    }

    @Override
    WorkQueue<String> queue(final String name) {
        return ReplicatedQueue.open(totemic, spell(name), QueueSettings.of(String.class));
    }

    @Override
    WorkQueue<String> queue(final String name, final PayloadCodec<String> codec) {
        return ReplicatedQueue.open(totemic, spell(name), QueueSettings.of(codec));
    }

    @Override
    Topic<String> topic(final String name) {
        return ReplicatedTopic.open(totemic, spell(name), Events.SETTINGS.durable());
    }
}
