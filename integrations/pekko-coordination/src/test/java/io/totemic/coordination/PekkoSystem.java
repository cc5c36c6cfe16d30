/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.Totemic;
import io.totemic.TotemicSettings;
import io.totemic.node.Instrumentation;
import io.totemic.protocol.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.ClusterSingletonSettings;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter;

/** An actor system with a node of a real Pekko cluster and one of Totemic. Its links can be cut, and it can starve. */
final class PekkoSystem {

    static final String SINGLETON = "till";
    static final String SINGLETON_WITHOUT_LEASE = "bell";

    private final int number;
    private final ActorSystem system;
    private final Cluster cluster;
    private final Set<NodeId> unheard = ConcurrentHashMap.newKeySet();
    private final Starvation starvation = new Starvation();
    private final Map<String, Consumer<String>> recipients = new TreeMap<>();
    private volatile boolean isBroken;

    PekkoSystem(final Config config) {
        number = config.getInt("totemic.node-id");
        system = ActorSystem.create("shop", BootstrapSetup.create(config).and(starvation));
        cluster = Cluster.get(system);
        if (!config.getBoolean("shop.has-cuttable-node")) {
            return;
        }
        Instrumentation.NONE
                .aroundLinks(links -> new CuttableLinks(links, unheard, this::beforeTurn))
                .start(totemic(), TotemicSettings.of(config))
                .toCompletableFuture()
                .join();
    }

    int number() {
        return number;
    }

    Totemic totemic() {
        return Totemic.get(Adapter.toTyped(system));
    }

    ActorSystem system() {
        return system;
    }

    Cluster cluster() {
        return cluster;
    }

    Lease leaseOfResolver() {
        return LeaseProvider.get(system).getLease("shop-pekko-sbr", "totemic.pekko.lease", "node " + number);
    }

    Lease lease(final String owner) {
        return LeaseProvider.get(system).getLease("safe", "totemic.pekko.lease", owner);
    }

    /** Starts a singleton and an entity in each shard, all under leases, and perhaps a singleton without one. */
    void startActors(final Instances instances) {
        final var typed = Adapter.toTyped(system);
        final Config config = system.settings().config();
        final ClusterSingleton singletons = ClusterSingleton.get(typed);
        recipients.put(
                SINGLETON, singletons.init(SingletonActor.of(instances.instance(SINGLETON, number), SINGLETON))::tell);
        if (config.getBoolean("shop.singleton-without-lease")) {
            final ActorRef<String> proxy = singletons.init(
                    SingletonActor.of(instances.instance(SINGLETON_WITHOUT_LEASE, number), SINGLETON_WITHOUT_LEASE)
                            .withSettings(ClusterSingletonSettings.fromConfig(
                                    ConfigFactory.parseMap(Map.of("singleton.use-lease", ""))
                                            .withFallback(config.getConfig("pekko.cluster")))));
            recipients.put(SINGLETON_WITHOUT_LEASE, proxy::tell);
        }
        final ActorRef<ShardingEnvelope<String>> region = ClusterSharding.get(typed)
                .init(Entity.of(
                        EntityTypeKey.create(String.class, "cart"),
                        entity -> instances.instance(entity.getEntityId(), number)));
        for (int shard = 0; shard < config.getInt("pekko.cluster.sharding.number-of-shards"); shard++) {
            final String entity = "cart-" + shard;
            recipients.put(entity, message -> region.tell(new ShardingEnvelope<>(entity, message)));
        }
    }

    /** The names of the singletons and entities. */
    Set<String> recipients() {
        return recipients.keySet();
    }

    void tellAll(final String message) {
        recipients.values().forEach(recipient -> recipient.accept(message));
    }

    /** Whether the frames of Totemic from the other node are lost here. */
    void cutRing(final PekkoSystem other, final boolean isCut) {
        if (isCut) {
            unheard.add(NodeId.of(other.number));
        } else {
            unheard.remove(NodeId.of(other.number));
        }
    }

    /** Whether the messages of Pekko from and to the other node are lost here. */
    @SuppressWarnings("deprecation") // Artery takes the commands of the classic transport
    void cutPekko(final PekkoSystem other, final boolean isCut) {
        ((RemoteActorRefProvider) ((ExtendedActorSystem) system).provider())
                .transport()
                .managementCommand(new ThrottlerTransportAdapter.SetThrottle(
                        other.cluster.selfAddress(),
                        ThrottlerTransportAdapter.bothDirection(),
                        isCut
                                ? ThrottlerTransportAdapter.blackholeThrottleMode()
                                : ThrottlerTransportAdapter.unthrottledThrottleMode()));
    }

    /** Lets the node of Totemic fail, while the actor system continues. */
    void breakNode() {
        isBroken = true;
    }

    private void beforeTurn() {
        starvation.awaitTurn();
        if (isBroken) {
            throw new IllegalStateException("a planted failure");
        }
    }

    void stall(final Duration time) {
        starvation.stall(time);
    }

    /** Whether this node has exactly these members, all up and reachable. */
    boolean isUpWith(final List<PekkoSystem> members) {
        final CurrentClusterState state = cluster.state();
        return state.getUnreachable().isEmpty()
                && state.members().size() == members.size()
                && StreamSupport.stream(state.getMembers().spliterator(), false)
                        .allMatch(member -> member.status().equals(MemberStatus.up())
                                && members.stream()
                                        .anyMatch(each ->
                                                each.cluster.selfUniqueAddress().equals(member.uniqueAddress())));
    }

    boolean hasEnded() {
        return system.whenTerminated().isCompleted();
    }

    void terminate() {
        system.terminate();
    }

    @Override
    public String toString() {
        return String.valueOf(number);
    }
}
