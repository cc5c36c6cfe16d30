/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.PayloadCodec;
import io.totemic.Replicas;
import io.totemic.TotemicNode;
import io.totemic.lock.LockTable;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.engine.MapType;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.VerdictChanged;
import io.totemic.quorum.VoteQuorum;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * An application on each node, which puts new keys into a durable map and takes turns at a lock, and what it must see.
 *
 * <ul>
 *   <li>Durability: a read has each key that was confirmed or read before its call.
 *   <li>Foreign: it has no key that another cluster has written.
 *   <li>Versions, Tokens: those of a call are greater than all that were seen before the call.
 *   <li>Exclusion: the lock never has two holders.
 * </ul>
 */
final class Tenants {
    private static final String GROUP = "people";
    private static final int PAUSE_MAX_MS = 100;
    private static final int HOLD_MAX_MS = 300;

    private static final PayloadCodec<String> TEXT = new PayloadCodec<>() {
        @Override
        public byte[] encode(final String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String decode(final byte[] payload) {
            return new String(payload, StandardCharsets.UTF_8);
        }
    };

    private sealed interface Step {}

    private record Call() implements Step {}

    private record Release() implements Step {}

    private record OfLock(LockTable.Event event) implements Step {}

    private record OfQuorum(QuorumStatus status) implements Step {}

    private final SimulatedCluster cluster;
    private final String prefix;
    private final MapSettings<String, String> settings;
    private final Map<Integer, Tenant> tenants = new TreeMap<>();
    private final Set<String> seen = new LinkedHashSet<>();
    private final List<String> mistakes = new ArrayList<>();
    private Place lastVersion = Place.NONE;
    private Place lastToken = Place.NONE;
    private long calls;
    private long grants;
    private boolean areTimely = true;
    private NodeSet keepers = NodeSet.EMPTY;

    /** For this cluster, whose keys begin with this prefix. */
    Tenants(final SimulatedCluster cluster, final String prefix) {
        this(cluster, prefix, Variation.plain(cluster.all().size()));
    }

    Tenants(final SimulatedCluster cluster, final String prefix, final Variation variation) {
        settings = variation.applyTo(MapSettings.of(TEXT, TEXT).withTimeout(Duration.ofSeconds(1)));
        this.cluster = cluster;
        this.prefix = prefix;
        cluster.spawnOnEach("tenant", node -> {
            tenants.remove(node.self().value());
            return Behaviors.<Step>setup(context -> Behaviors.withTimers(timers -> {
                final Tenant tenant = new Tenant(node, context, timers);
                tenants.put(tenant.node, tenant);
                return Behaviors.receiveMessage(tenant::onStep);
            }));
        });
    }

    /** Lets these nodes run a keeper in place of the application. Call it before they start. */
    void keepOn(final NodeSet nodes) {
        keepers = nodes;
    }

    /** If this keeper serves, it must have the first so many keys that were seen. */
    void checkKept(final NodeId keeper, final long count) {
        KeeperNode.revisionsOn(cluster.totemic(keeper.value()), GROUP)
                .ifPresent(kept -> check(
                        seen.stream().limit(count).allMatch(kept::containsKey),
                        () -> "Durability: the keeper misses confirmed keys"));
    }

    /** Nodes may be late beyond the bound that a lock allows, so that only tokens protect it. */
    void expectPauses() {
        areTimely = false;
    }

    List<String> mistakes() {
        return mistakes;
    }

    long keys() {
        return seen.size();
    }

    long grants() {
        return grants;
    }

    /** Whether the node runs, and a read that it has begun since then was answered. */
    boolean hasReadSince(final int node, final Duration since) {
        return running(node)
                .filter(tenant -> tenant.lastRead.compareTo(since) > 0)
                .isPresent();
    }

    /** What votequorum has last said on a node that runs. */
    Optional<QuorumStatus> quorumOf(final int node) {
        return running(node).map(tenant -> tenant.quorum);
    }

    /** All that the node tells its operator about why it does not serve. */
    String complaintsOf(final int node) {
        if (!cluster.view(node).isUp()) {
            return cluster.host(node).refusal();
        }
        return Stream.concat(
                        quorumOf(node).stream().flatMap(status -> status.notices().stream()),
                        cluster.totemic(node).replicas().status().stream()
                                .filter(status -> !status.isServing())
                                .map(Replicas.Status::reason))
                .collect(Collectors.joining("; "));
    }

    private Optional<Tenant> running(final int node) {
        return Optional.ofNullable(tenants.get(node))
                .filter(tenant -> cluster.view(node).isUp());
    }

    /** Only the first mistake is noted: the others follow from it. */
    void check(final boolean holds, final Supplier<String> mistake) {
        if (!holds && mistakes.isEmpty()) {
            mistakes.add(mistake.get() + ", after " + cluster.now());
        }
    }

    private static Place later(final Place one, final Place other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    private final class Tenant {
        private final int node;
        private final TimerScheduler<Step> timers;
        private final ReplicatedMap<String, String> map;
        private final ActorRef<LockTable.Command> table;
        private final ActorRef<LockTable.Event> owner;
        private QuorumStatus quorum;
        private Duration lastRead = Duration.ZERO;
        private Place tokenBefore;
        private boolean isHolding;
        private boolean isReleased;
        private boolean isReadNext;

        private Tenant(final TotemicNode totemic, final ActorContext<Step> context, final TimerScheduler<Step> timers) {
            this.timers = timers;
            node = totemic.self().value();
            final boolean isKeeper = keepers.contains(totemic.self());
            map = isKeeper
                    ? null
                    : MapType.handleOf(context.spawn(ReplicatedMap.create(totemic, GROUP, settings), "map"));
            table = isKeeper ? null : context.spawn(LockTable.create(totemic, GROUP), "table");
            owner = context.messageAdapter(LockTable.Event.class, OfLock::new);
            NodeServices.of(totemic)
                    .tellQuorum(new VoteQuorum.SubscribeToRosters(
                            context.messageAdapter(VerdictChanged.class, changed -> new OfQuorum(changed.status()))));
            if (isKeeper) {
                KeeperNode.start(totemic, GROUP, () -> lastRead = cluster.now());
            } else {
                context.getSelf().tell(new Call());
            }
        }

        private Behavior<Step> onStep(final Step step) {
            if (step instanceof Call) {
                call();
                timers.startSingleTimer(
                        step,
                        Duration.ofMillis(1L
                                + cluster.random()
                                        .nextInt(PAUSE_MAX_MS
                                                * (1 + cluster.all().size()))));
            } else if (step instanceof Release) {
                isHolding = false;
                isReleased = true;
                table.tell(new LockTable.Release(GROUP, owner));
            } else if (step instanceof OfLock told) {
                onLock(told.event);
            } else if (step instanceof OfQuorum told) {
                quorum = told.status;
            }
            return Behaviors.same();
        }

        private void call() {
            if (isReadNext) {
                read();
            } else {
                write();
            }
            isReadNext = !isReadNext;
            if (tokenBefore == null) {
                tokenBefore = lastToken;
                isReleased = false;
                table.tell(new LockTable.Acquire(GROUP, LockTable.Mode.EXCLUSIVE, Duration.ofSeconds(1), owner));
            }
        }

        private void write() {
            final String key = prefix + ++calls;
            final Place before = lastVersion;
            map.put(key, "").thenAccept(version -> {
                check(
                        version.compareTo(before) > 0,
                        () -> "Versions: node " + node + " got " + version + " after " + before);
                lastVersion = later(lastVersion, version);
                seen.add(key);
            });
        }

        private void read() {
            final int before = seen.size();
            final Duration began = cluster.now();
            map.read().thenAccept(snapshot -> {
                final Set<String> keys = new TreeSet<>(snapshot.toMap().keySet());
                final long lost = seen.stream()
                        .limit(before)
                        .filter(key -> !keys.contains(key))
                        .count();
                check(
                        keys.stream().allMatch(key -> key.startsWith(prefix)),
                        () -> "Foreign: node " + node + " reads the keys of another cluster");
                check(lost == 0, () -> "Durability: node " + node + " misses " + lost + " confirmed keys");
                seen.addAll(keys);
                lastRead = began;
            });
        }

        private void onLock(final LockTable.Event event) {
            if (event instanceof LockTable.Granted granted) {
                if (!isReleased) {
                    onGranted(granted.token());
                }
            } else if (event instanceof LockTable.Suspended) {
                isHolding = false;
            } else if (!(event instanceof LockTable.Wanted)) {
                isHolding = false;
                tokenBefore = null;
                timers.cancel(new Release());
            }
        }

        private void onGranted(final Place token) {
            grants++;
            check(
                    token.compareTo(tokenBefore) > 0,
                    () -> "Tokens: node " + node + " got " + token + " after " + tokenBefore);
            lastToken = later(lastToken, token);
            for (final Tenant other : tenants.values()) {
                check(
                        !areTimely
                                || other == this
                                || !other.isHolding
                                || !cluster.view(other.node).isUp(),
                        () -> "Exclusion: nodes " + other.node + " and " + node + " hold the lock");
            }
            isHolding = true;
            timers.startSingleTimer(
                    new Release(), Duration.ofMillis(cluster.random().nextInt(HOLD_MAX_MS)));
        }
    }
}
