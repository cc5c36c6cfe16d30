/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.TotemicNode;
import io.totemic.config.ClusterConfig;
import io.totemic.node.NodeGuardian;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.settings.NodeSettings;
import io.totemic.simulation.check.Trace;
import io.totemic.simulation.schedule.Action;
import io.totemic.storage.StoredState;
import io.totemic.totem.link.LastWill;
import io.totemic.totem.reload.ConfigurationFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/**
 * The nodes of a run: which are up, which are leaving, and what outlives their incarnations. Applies the actions on
 * nodes.
 */
@SuppressWarnings("FutureReturnValueIgnored") // completed on this thread, by callbacks that only record
final class SimulatedNodes {

    /** Notified when incarnations of nodes start and end. */
    interface Lives {
        /** A node was started; its protocol actors do not exist yet. */
        void started(SimulatedNode node, RingNames names);

        /** A node has crashed or begins to leave. */
        void ended(Trace.ProcessId process);
    }

    /** What a node has besides its current incarnation. */
    private static final class Place {
        private NodeSettings settings;
        private final SimulatedDisk disk;
        private final SimulatedClock clock;
        private final SimulatedKeys keys;
        private final SimulatedFile file;
        private Level level = Level.CURRENT;
        /** Null unless an operator handles the files. */
        private SimulatedHost host;

        private ConfigurationFile hostFile;
        private int incarnations;
        private int lossesAtStart;
        private int slowness = 1;
        private SimulatedNode running;
        private SimulatedNode leaving;
        private LastWill will;
        private LastWill willBefore;
        private boolean startsWhenGone;

        private Place(
                final NodeSettings settings,
                final SimulatedScheduling scheduling,
                final boolean isFaulty,
                final SimulatedKeys keys) {
            this.keys = keys;
            this.settings = settings;
            disk = new SimulatedDisk(scheduling, isFaulty);
            clock = new SimulatedClock(scheduling);
            file = new SimulatedFile(scheduling, settings.quorum());
        }
    }

    private final SimulatedSystem system;
    private final SimulatedScheduling scheduling;
    private final SimulatedNetwork network;
    private final Trace trace;
    private final Lives lives;
    private final Consumer<String> violations;
    private final TreeMap<NodeId, Place> places = new TreeMap<>();
    private ErrorCounts errors = ErrorCounts.NONE;

    SimulatedNodes(
            final SimulatedSystem system,
            final List<NodeSettings> settings,
            final SimulatedNetwork network,
            final boolean hasFaultyDisks,
            final Trace trace,
            final Lives lives,
            final Consumer<String> violations) {
        this.system = system;
        this.network = network;
        this.trace = trace;
        this.lives = lives;
        this.violations = violations;
        scheduling = system.scheduling();
        for (final NodeSettings each : settings) {
            places.put(
                    each.self().nodeId(),
                    new Place(
                            each,
                            scheduling,
                            hasFaultyDisks,
                            new SimulatedKeys(each.self().nodeId(), network)));
        }
        places.forEach((node, place) -> place.disk.onSlowWrite(
                tookNs -> trace.slowWrite(node, scheduling.nowNs(), scheduling.nowNs() + tookNs)));
    }

    /** Applies an action about nodes or the network; returns false if the action is about something else. */
    boolean apply(final Action action) {
        if (network.apply(action)) {
            return true;
        }
        if (action instanceof Action.Start start) {
            start(start.node());
        } else if (action instanceof Action.Crash crash) {
            crash(crash.node());
        } else if (action instanceof Action.Throw thrown) {
            final SimulatedNode node = place(thrown.node()).running;
            if (node != null) {
                node.plant(thrown);
            }
        } else if (action instanceof Action.TellWill will) {
            sendLastWill(place(will.node()), will);
        } else if (action instanceof Action.Leave leave) {
            leave(leave.node());
        } else if (action instanceof Action.Pause pause) {
            final SimulatedNode node = place(pause.node()).running;
            if (node != null) {
                node.pause(pause.durationNs());
            }
        } else if (action instanceof Action.Slow slow) {
            slow(place(slow.node()), slow.factor());
        } else if (action instanceof Action.JumpClock jump) {
            place(jump.node()).clock.jump(jump.byNs());
            trace.quorum().clockJumped(jump.node(), scheduling.nowNs());
        } else if (action instanceof Action.LoseDisk lose) {
            place(lose.node()).disk.lose();
        } else if (action instanceof Action.Build build) {
            place(build.node()).level = build.level();
        } else if (action instanceof Action.StoreRing store) {
            place(store.node()).disk.put(store.ringSeq());
        } else if (action instanceof Action.SlowDisk slow) {
            place(slow.node()).disk.slow(slow.writeNs());
        } else if (action instanceof Action.WriteFile write) {
            place(write.node()).file.write(write.isValid());
        } else if (action instanceof Action.WriteVotes write) {
            final Place place = place(write.node());
            place.file.write(write.votes());
            if (place.incarnations == 0) {
                place.disk.putFirst(place.file.quorum().roster());
            }
        } else if (action instanceof Action.Reload reload) {
            final SimulatedNode node = place(reload.node()).running;
            if (node != null) {
                node.reload("");
            }
        } else if (action instanceof Action.Propose propose) {
            final Place place = place(propose.node());
            if (place.running != null) {
                place.running.reload(place.file.proposal());
            }
        } else if (action.isOfKeys()) {
            final Place place = place(action.keyOperator());
            place.keys.apply(action, place.running);
        } else {
            return false;
        }
        return true;
    }

    /** The nodes have no configuration files, and change only to what one of them proposes. */
    void removeFiles() {
        places.values().forEach(place -> place.file.remove());
    }

    /** The seqs of each ring begin behind this one, from the next start of each node on. */
    void beginRingsBehind(final int seq) {
        places.values().forEach(place -> place.settings = ChangedSettings.beginningBehind(place.settings, seq));
    }

    /** Each node encrypts its frames from its next start on. */
    void encrypt() {
        places.values().forEach(place -> place.settings = place.settings.with(place.keys.protection()));
    }

    void setClientLease(final NodeId node, final int leaseMs) {
        place(node).settings = place(node).settings.withClientLease(leaseMs);
    }

    /** A reload can turn encryption on, from the next start of each node on. */
    void allowEncryption() {
        places.values().forEach(place -> place.keys.allowEncryption());
    }

    /** The file of this node asks for encryption from now on. A running node notices that after this time. */
    void writeEncryption(final NodeId node, final long noticedAfterNs) {
        final Place place = place(node);
        place.keys.writeEncryption();
        scheduling.schedule(noticedAfterNs, () -> place.keys.offer(place.running, false));
    }

    /** Gives a node that is down the key files of another one. */
    void copyKeys(final NodeId from, final NodeId to) {
        place(to).keys.copy(place(from).keys);
    }

    /** The host of this node, which it uses from its next start on. At first it has this file, and no state. */
    SimulatedHost host(final NodeId node, final ClusterConfig config, final Supplier<TotemicNode> running) {
        final Place place = place(node);
        if (place.host == null) {
            place.host = new SimulatedHost(node, scheduling, place.disk, place.clock, config);
            place.hostFile = place.host.fileOf(running);
        }
        return place.host;
    }

    /** The files of the durable replicas of this node. */
    SimulatedDirectory replicaFiles(final NodeId node) {
        return place(node).disk.replicas();
    }

    /** Ends every fault of the network, of disks and of running nodes. Nodes that are down stay down. */
    void heal() {
        network.heal();
        places.values().forEach(place -> {
            place.disk.heal();
            place.file.heal();
            if (place.host != null) {
                place.host.heal();
            }
            place.slowness = 1;
            if (place.running != null) {
                place.running.heal();
            }
            if (place.leaving != null) {
                place.leaving.heal();
            }
        });
    }

    /** The running incarnation of the node; null if the node is down. */
    SimulatedNode running(final NodeId node) {
        return place(node).running;
    }

    /** Whether the node is leaving, and will be started again once it has ended. */
    boolean isRestarting(final NodeId node) {
        return place(node).startsWhenGone;
    }

    /** The running nodes, in ascending order. */
    List<SimulatedNode> running() {
        final List<SimulatedNode> up = new ArrayList<>();
        places.values().stream().filter(place -> place.running != null).forEach(place -> up.add(place.running));
        return up;
    }

    /** How often the keys of all nodes changed. */
    KeyCounts keyCounts() {
        return places.values().stream().map(place -> place.keys.counts()).reduce(KeyCounts.NONE, KeyCounts::plus);
    }

    /** Planted errors that were thrown in nodes that have ended. */
    ErrorCounts errors() {
        return errors;
    }

    /**
     * Checks that all running nodes that encrypt seal with one key. Called when the cluster was healed and has had its
     * time.
     */
    void checkKeys(final Consumer<String> report) {
        final TreeMap<Integer, List<NodeId>> byKey = new TreeMap<>();
        places.forEach((node, place) -> {
            if (place.running != null && place.settings.protection().isPresent()) {
                byKey.computeIfAbsent(place.keys.active(), key -> new ArrayList<>())
                        .add(node);
            }
        });
        if (byKey.size() > 1) {
            report.accept("nodes encrypt with different keys at the end: " + byKey);
        }
    }

    /** Ends all nodes. This is no longer part of the run. */
    void endAll() {
        for (final Place place : places.values()) {
            if (place.running != null) {
                lives.ended(place.running.process());
                place.running.crash();
            }
            if (place.leaving != null) {
                place.leaving.crash();
            }
            place.running = null;
            place.leaving = null;
        }
    }

    private Place place(final NodeId node) {
        final Place place = places.get(node);
        if (place == null) {
            throw new IllegalArgumentException("node " + node + " is not among " + places.keySet());
        }
        return place;
    }

    private void start(final NodeId node) {
        final Place place = place(node);
        if (place.leaving != null) {
            place.startsWhenGone = true;
            return;
        }
        if (place.running != null) {
            return;
        }
        final SimulatedDisk.Mount disk = place.disk.mount();
        final Optional<StoredState> stored = place.host == null ? Optional.of(disk.stored()) : place.host.open(disk);
        if (stored.isEmpty()) {
            return;
        }
        final Trace.ProcessId process = new Trace.ProcessId(node, ++place.incarnations);
        trace.started(process, scheduling.nowNs());
        trace.hasLevel(process, place.level);
        if (place.disk.losses() > place.lossesAtStart) {
            place.lossesAtStart = place.disk.losses();
            trace.diskLost(process);
        }
        final RingNames names = new RingNames(representative -> {
            final Place of = places.get(representative);
            return of == null ? 0 : of.lossesAtStart;
        });
        final SimulatedNode started = new SimulatedNode(
                system,
                settingsOf(place),
                process,
                network,
                disk,
                stored.get(),
                place.keys,
                place.host == null ? place.file::of : incarnation -> place.hostFile,
                place.clock,
                new TraceProbe(trace, process, names, scheduling::nowNs));
        place.running = started;
        place.willBefore = place.will;
        place.will = started.will();
        started.slow(place.slowness);
        lives.started(started, names);
        started.terminated().whenComplete((done, failure) -> {
            if (failure != null && started.isPlanted(failure)) {
                scheduling.schedule(0, () -> died(place, started));
            } else if (failure != null) {
                violations.accept(process + " failed: " + failure);
                stop(started);
            }
        });
    }

    private static NodeSettings settingsOf(final Place place) {
        final NodeSettings read = place.host == null
                ? ChangedSettings.with(place.settings, place.file.quorum())
                : ChangedSettings.startedWith(place.settings, place.host.config());
        final NodeSettings settings = ChangedSettings.with(read, place.level);
        return settings.protection().isPresent() || place.keys.isEncryptionWritten()
                ? settings.with(place.keys.protection())
                : settings;
    }

    private void died(final Place place, final SimulatedNode node) {
        if (place.running == node) {
            end(place);
            stop(node);
        } else if (place.leaving == node) {
            gone(place);
        }
    }

    private void crash(final NodeId node) {
        final Place place = place(node);
        final SimulatedNode crashed = place.running;
        if (crashed != null) {
            end(place);
            stop(crashed);
        }
    }

    private void sendLastWill(final Place place, final Action.TellWill received) {
        final LastWill will = switch (received.life()) {
            case LAST -> place.running == null && place.leaving == null ? place.will : null;
            case BEFORE -> place.willBefore;
            case FORGED -> LastWill.draw(received.node(), scheduling.random()::nextLong);
        };
        if (will != null) {
            network.sendLastWill(will);
        }
    }

    private void leave(final NodeId node) {
        final Place place = place(node);
        final SimulatedNode leaving = place.running;
        if (leaving == null) {
            return;
        }
        // From here on, promises that the node has made need not be kept.
        end(place);
        place.leaving = leaving;
        if (!leaving.protocolActors().isDone()) {
            gone(place);
            return;
        }
        final CompletableFuture<Done> left = new CompletableFuture<>();
        left.thenRun(() -> scheduling.schedule(0, () -> {
            if (place.leaving == leaving) {
                gone(place);
            }
        }));
        trace.leaving(node);
        final NodeGuardian.ProtocolActors protocolActors =
                leaving.protocolActors().join();
        protocolActors.guardian().tell(new NodeGuardian.Leave(left));
        leaving.wake();
    }

    private void end(final Place place) {
        trace.crashed(place.running.process());
        lives.ended(place.running.process());
        place.running = null;
    }

    private void stop(final SimulatedNode node) {
        trace.ended(node.process(), scheduling.nowNs());
        errors = errors.plus(node.errors());
        node.crash();
    }

    private void gone(final Place place) {
        if (place.leaving != null) {
            final SimulatedNode gone = place.leaving;
            place.leaving = null;
            stop(gone);
            if (place.startsWhenGone) {
                place.startsWhenGone = false;
                start(gone.process().node());
            }
        }
    }

    private static void slow(final Place place, final int factor) {
        place.slowness = factor;
        if (place.running != null) {
            place.running.slow(factor);
        }
    }
}
