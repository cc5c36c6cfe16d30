/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.PayloadCodec;
import io.totemic.Replicas;
import io.totemic.TotemicNode;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.replicated.Place;
import io.totemic.replicated.core.NewLife;
import io.totemic.simulation.faults.ClientFaults;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import io.totemic.topic.From;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.TopicSettings;
import io.totemic.topic.TopicStore;
import io.totemic.topic.data.Retention;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Nodes and clients publish to a topic and subscribe to it under faults. {@link TopicLedger} checks what they see. The
 * seed chooses the retention, and whether the topic is durable, survives in memory, or is lost again and again. With
 * every fifth seed, the budget is small, and the topic must refuse events and keep those that it has.
 */
final class TopicHistory implements History {
    private static final String NAME = "events";
    private static final int CLIENTS = 2;
    private static final int PAUSE_MAX_MS = 6_000;
    private static final Duration STEP = Duration.ofMillis(10);
    private static final Duration UNDER_WAY = Duration.ofMillis(3);
    private static final Duration CALM = Duration.ofSeconds(3);
    private static final Duration FAULTS = Duration.ofSeconds(15);
    private static final Duration LAST = Duration.ofSeconds(90);

    /** One step in this many brings a fault of a client. */
    private static final int FAULTY = 200;

    /** Leaves the topic about 94 kB. */
    private static final long SMALL_BUDGET_BYTES = 160_000;

    private enum Storage {
        DURABLE,
        IN_MEMORY,
        LOSSY
    }

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final ClientFaults clientFaults;
    private final Storage storage;
    private final Retention retention;
    private final boolean hasSmallBudget;
    private final TopicLedger ledger;
    private final NodeSet keeper;
    private final Map<NodeId, TopicUser> onNodes = new TreeMap<>();
    private final Map<SimulatedClient, TopicUser> onClients = new LinkedHashMap<>();
    private final Set<NodeId> knowing = new TreeSet<>();
    private Variation variation;
    private boolean isOver;

    TopicHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        random = cluster.random().split();
        clientFaults = new ClientFaults(random, 2 * PAUSE_MAX_MS, 3);
        variation = Variation.plain(cluster.all().size());
        storage = Storage.values()[Math.floorMod(cluster.seed(), Storage.values().length)];
        retention = new Retention(
                random.nextInt(3) == 0 ? random.nextInt(1, 100) : Integer.MAX_VALUE,
                random.nextInt(3) == 0 ? random.nextLong(1_000, 30_000) : Retention.DEFAULT.bytes(),
                random.nextInt(3) == 0 ? random.nextInt(1, 6) : 0);
        hasSmallBudget = Math.floorMod(cluster.seed(), 5) == 0;
        ledger = new TopicLedger(cluster::now, retention, storage == Storage.LOSSY);
        keeper = storage == Storage.LOSSY ? NodeSet.EMPTY : SimulatedCluster.nodes(anyNode());
    }

    @Override
    public SortedMap<String, Long> counts() {
        return ledger.counts();
    }

    @Override
    public List<Long> failOversNs() {
        return List.of();
    }

    @Override
    public void vary(final Variation drawn) {
        variation = drawn;
    }

    @Override
    public List<String> run() {
        keeper.forEach(node -> cluster.keepOn(node.value()));
        cluster.openOnEach(node -> {
            knowing.remove(node.self());
            if (hasSmallBudget) {
                ledger.count("starts with a small budget");
                NodeServices.of(node).budget().limitTo(SMALL_BUDGET_BYTES);
            }
            open(node);
            return node;
        });
        cluster.start().every(STEP, this::step);
        cluster.runUntil(
                "the topic serves", () -> knowing.size() == cluster.all().size(), LAST);
        IntStream.range(0, CLIENTS).forEach(any -> startClient());
        cluster.runFor(CALM);
        injectFaults();
        isOver = true;
        onClients.keySet().forEach(SimulatedClient::heal);
        cluster.awaitOneRing();
        checkEnd();
        return ledger.mistakes();
    }

    private void injectFaults() {
        if (storage == Storage.LOSSY) {
            leaveOnlyAStaleState();
        }
        if (storage == Storage.IN_MEMORY) {
            final CarefulFaults faults = new CarefulFaults(cluster, knowing::contains, PAUSE_MAX_MS)
                    .with(variation)
                    .aimedAtAgreements();
            faults.inject(FAULTS, () -> cluster.runFor(CALM));
            counts().putAll(faults.counts());
        } else {
            new DurableFaults(cluster, this::obey, ledger::count, () -> storage == Storage.DURABLE)
                    .inject(FAULTS, new SideFaults(cluster, variation));
        }
    }

    /** Random faults seldom end all nodes that have the latest events, and spare one that has older ones. */
    private void leaveOnlyAStaleState() {
        ledger.count("faults: stale survivors");
        final NodeSet stale = SimulatedCluster.nodes(anyNode());
        final NodeSet others = cluster.all().minus(stale);
        // Events that are under way at the cut get different places on its two sides.
        running().forEach(TopicUser::publishBurst);
        cluster.runFor(Duration.ofNanos(random.nextLong(UNDER_WAY.toNanos())));
        cluster.partition(stale, others).runFor(CALM.multipliedBy(2));
        others.forEach(node -> cluster.crash(node.value()));
        cluster.heal().start().awaitOneRing().runFor(CALM);
    }

    private void obey(final int node, final DurableClient.Order order) {
        final NodeId id = NodeId.of(node);
        if (order == DurableClient.Order.STOP_REPLICA) {
            Optional.ofNullable(onNodes.remove(id)).ifPresent(user -> user.topic.close());
        } else if (!onNodes.containsKey(id)) {
            open(cluster.totemic(node));
        }
    }

    private void open(final TotemicNode node) {
        if (!keeper.contains(node.self())) {
            onNodes.put(
                    node.self(),
                    new TopicUser(
                            "node " + node.self(),
                            ledger,
                            random.split(),
                            codec -> ReplicatedTopic.open(node, NAME, settings(codec))));
        }
    }

    private TopicSettings<Long> settings(final PayloadCodec<Long> codec) {
        final TopicSettings<Long> bounded = TopicSettings.ofInMemory(codec)
                .withMaxEvents(retention.events())
                .withMaxBytes(retention.bytes());
        final TopicSettings<Long> aged =
                retention.ageTicks() == 0 ? bounded : bounded.withMaxAge(Duration.ofSeconds(retention.ageTicks()));
        return switch (storage) {
            case DURABLE -> aged.durable(random.nextLong(1, 8_000));
            case IN_MEMORY -> aged;
            case LOSSY -> aged.withNewLife(cluster.seed() % 2 == 0 ? NewLife.WHEN_QUORATE : NewLife.WHEN_COMPLETE);
        };
    }

    private int anyNode() {
        return 1 + random.nextInt(cluster.all().size());
    }

    private void startClient() {
        final SimulatedClient client = cluster.client(IntStream.generate(this::anyNode)
                .distinct()
                .limit(cluster.all().size())
                .toArray());
        onClients.put(
                client,
                new TopicUser(
                        "a client",
                        ledger,
                        random.split(),
                        codec -> client.totemic().topic(NAME, codec)));
    }

    private Stream<TopicUser> running() {
        return Stream.concat(
                cluster.up().asList().stream().map(onNodes::get).filter(Objects::nonNull),
                onClients.keySet().stream().filter(SimulatedClient::isRunning).map(onClients::get));
    }

    private void step() {
        cluster.up().asList().stream()
                .filter(node -> !knowing.contains(node) && serves(node))
                .forEach(knowing::add);
        if (!isOver && !onClients.isEmpty() && random.nextInt(FAULTY) == 0) {
            injectFault(List.copyOf(onClients.keySet()).get(random.nextInt(CLIENTS)));
        }
        running().forEach(user -> user.step(!isOver));
    }

    private boolean serves(final NodeId node) {
        return cluster.totemic(node.value())
                .replicas()
                .status()
                .contains(new Replicas.Status(TopicStore.KIND.groupOf(NAME), true, ""));
    }

    private void injectFault(final SimulatedClient client) {
        ledger.count("faults: of clients");
        clientFaults.inject(
                client,
                client::pause,
                () -> {
                    client.kill();
                    onClients.remove(client);
                    startClient();
                },
                () -> onClients.keySet().forEach(SimulatedClient::heal));
    }

    private void checkEnd() {
        cluster.runUntil(
                "the topic serves, and all calls are answered",
                () -> cluster.all().asList().stream().allMatch(this::serves)
                        && onClients.keySet().stream().allMatch(SimulatedClient::isRunning)
                        && running().allMatch(TopicUser::isIdle),
                LAST);
        final TopicUser last = onNodes.values().iterator().next();
        if (hasSmallBudget) {
            // A topic that has filled the budget rightly refuses the last event too, until the nodes get more memory.
            cluster.up()
                    .forEach(node -> NodeServices.of(cluster.totemic(node.value()))
                            .budget()
                            .limitTo(2 * SMALL_BUDGET_BYTES));
        }
        cluster.runFor(CALM).await(last.publish(), LAST);
        ledger.checkBounds(retainedBy(last));
        final Duration end = cluster.now().plus(LAST);
        while (!running().allMatch(TopicUser::hasCaughtUp) && cluster.now().compareTo(end) < 0) {
            cluster.runFor(CALM);
        }
        running()
                .forEach(user ->
                        ledger.check(user.hasCaughtUp(), () -> "Told: a subscriber on " + user + " stays behind"));
        if (retention.ageTicks() > 0) {
            cluster.runFor(CALM.plusSeconds(2L * retention.ageTicks()));
            ledger.check(retainedBy(last).isEmpty(), () -> "Bounds: events have outlived " + retention);
        }
        ledger.checkSubscribers();
    }

    private Set<Place> retainedBy(final TopicUser user) {
        final TopicReader reader = user.subscribe(From.oldest(), "");
        cluster.runFor(Duration.ofMillis(500));
        return reader.delivered;
    }
}
