/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.bank;

import io.totemic.Replicas;
import io.totemic.TotemicNode;
import io.totemic.client.Coordinator;
import io.totemic.map.NotDoneException;
import io.totemic.map.Subscription;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.replicated.Place;
import io.totemic.simulation.faults.ClientFaults;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.topic.From;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The tellers on nodes and clients, the backups, and the closing of the books. Its caller brings the faults of the
 * nodes. The methods that run the cluster throw {@link Violation}.
 */
public final class Bank {
    private static final Duration STEP = Duration.ofMillis(10);
    private static final Duration CALM = Duration.ofSeconds(3);
    private static final Duration LAST = Duration.ofSeconds(90);

    /** The longest pause of a relay, and more than a request of a client may be under way. */
    private static final Duration QUIET = Duration.ofSeconds(4);

    private static final int CLIENTS = 3;
    private static final int CLIENT_PAUSE_MAX_MS = 12_000;
    private static final int RESTORES = 3;

    /** Each happens in one step of so many. */
    private static final int BURST_IN = 20;

    private static final int CLIENT_FAULT_IN = 150;
    private static final int LIMIT_IN = 200;

    /** One burst in so many is accompanied by a backup. */
    private static final int BACKUP_IN = 5;

    private enum Phase {
        CLOSED,
        CALM,
        FAULTS
    }

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final ClientFaults clientFaults;
    private final Backups backups;
    private final int branches;
    private final boolean fillsQueue;
    private final Map<NodeId, Teller> onNodes = new TreeMap<>();
    private final Map<SimulatedClient, Teller> onClients = new LinkedHashMap<>();
    private final SortedMap<String, Long> counts = new TreeMap<>();
    private final List<String> noted = new ArrayList<>();
    private Ledger ledger = new Ledger();
    private Phase phase = Phase.CLOSED;
    private boolean isRestored;
    private int tellersStarted;

    /** For this cluster, in which all nodes are down. */
    public Bank(final SimulatedCluster cluster) {
        this.cluster = cluster;
        random = cluster.random().split();
        clientFaults = new ClientFaults(random, CLIENT_PAUSE_MAX_MS, 3);
        backups = new Backups(cluster, random.split());
        branches = List.of(1, 2, 4).get(random.nextInt(3));
        fillsQueue = Math.floorMod(cluster.seed(), 3) == 1;
    }

    /** Statistics, by what was counted. */
    public SortedMap<String, Long> counts() {
        return counts;
    }

    public void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }

    Ledger ledger() {
        return ledger;
    }

    /** Keeps a violation from a callback, in which the product would swallow an exception. */
    void note(final String violation) {
        noted.add(violation);
    }

    void onNotDone(final Call call, final NotDoneException failure) {
        count("calls " + failure.reason());
        if (phase == Phase.CALM) {
            note("Progress: " + call + " has failed without a fault: " + failure.getMessage());
        }
    }

    /** Starts the nodes, of which these run only a keeper, and lets the tellers work for a while without faults. */
    public void open(final NodeSet keepers) {
        // Only a host with a directory of its own can be restored.
        cluster.all().forEach(node -> cluster.host(node.value()));
        keepers.forEach(node -> cluster.keepOn(node.value()));
        cluster.openOnEach(node -> {
            if (!keepers.contains(node.self())) {
                onNodes.put(node.self(), newTeller("node " + node.self(), Coordinator.of(node), () -> runs(node)));
            }
            return node;
        });
        cluster.every(STEP, this::step);
        start();
        confirm(() -> anyOf(tellers()).found(branches));
        awaitService();
        phase = Phase.CALM;
        cluster.runFor(CALM.dividedBy(2));
        // All later backups might fail.
        backups.begin(anyOf(cluster.all().asList()), ledger.now());
        cluster.runFor(CALM.dividedBy(2));
    }

    private boolean runs(final TotemicNode node) {
        final int id = node.self().value();
        return cluster.view(id).isUp() && cluster.totemic(id).equals(node);
    }

    private Teller newTeller(final String host, final Coordinator coordinator, final BooleanSupplier isAlive) {
        return new Teller("teller " + ++tellersStarted + " on " + host, this, coordinator, random.split(), isAlive);
    }

    private void start() {
        cluster.start().awaitOneRing();
        IntStream.range(0, CLIENTS).forEach(any -> startClient());
    }

    private void startClient() {
        final SimulatedClient client = clientFaults.start(cluster);
        onClients.put(client, newTeller("a client", client.totemic(), () -> onClients.containsKey(client)));
    }

    private void awaitService() {
        await(
                () -> cluster.all().asList().stream().allMatch(this::serves),
                () -> "Progress: the replicas are "
                        + cluster.up().asList().stream().map(this::replicasOn).toList());
    }

    private boolean serves(final NodeId node) {
        return backups.servingOn(node).size() == Backups.STATES;
    }

    private List<Replicas.Status> replicasOn(final NodeId node) {
        return cluster.totemic(node.value()).replicas().status();
    }

    private void await(final BooleanSupplier condition, final Supplier<String> violation) {
        final Duration end = cluster.now().plus(LAST);
        while (noted.isEmpty() && !condition.getAsBoolean()) {
            Violation.unless(cluster.now().compareTo(end) < 0, violation);
            cluster.runFor(STEP);
        }
        Violation.unless(noted.isEmpty(), noted::getFirst);
    }

    /** The tellers that are neither dead nor on a client that is paused. */
    private List<Teller> tellers() {
        return Stream.concat(
                        onNodes.values().stream().filter(Teller::isAlive),
                        onClients.keySet().stream()
                                .filter(SimulatedClient::isRunning)
                                .map(onClients::get))
                .toList();
    }

    private <T> T anyOf(final List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void step() {
        backups.step();
        if (phase == Phase.CLOSED) {
            return;
        }
        if (random.nextInt(BURST_IN) == 0) {
            // Conflicts need tellers that call at the same moment.
            tellers().stream().filter(any -> random.nextInt(3) == 0).forEach(teller -> teller.callBurst(branches));
            if (!isRestored && random.nextInt(BACKUP_IN) == 0) {
                backups.begin(anyOf(cluster.all().asList()), ledger.now());
            }
        }
        if (phase == Phase.FAULTS && random.nextInt(CLIENT_FAULT_IN) == 0) {
            disturb(anyOf(List.copyOf(onClients.keySet())));
        }
        if (fillsQueue && random.nextInt(LIMIT_IN) == 0 && !tellers().isEmpty()) {
            count("faults: limits of the queue");
            final var _ = anyOf(tellers()).limitQueue(random.nextBoolean());
        }
    }

    private void disturb(final SimulatedClient client) {
        count("faults: of clients");
        clientFaults.inject(
                client,
                client::pause,
                () -> {
                    onClients.remove(client);
                    clientFaults.closeOrKill(client);
                    startClient();
                },
                () -> onClients.keySet().forEach(SimulatedClient::heal));
    }

    /** Lets the tellers work while {@code faults} runs the cluster, which it must leave healed. Then checks all. */
    public void workThrough(final Runnable faults) {
        phase = Phase.FAULTS;
        faults.run();
        phase = Phase.CLOSED;
        onClients.keySet().forEach(SimulatedClient::heal);
        cluster.awaitOneRing();
        awaitService();
        await(
                () -> onClients.keySet().stream().allMatch(SimulatedClient::isRunning)
                        && tellers().stream().allMatch(Teller::isIdle),
                () -> "Answers: calls of "
                        + tellers().stream().filter(each -> !each.isIdle()).toList() + " have no answer");
        // New writes would hide that the relay of the last ones has stalled, so they follow in half of the runs.
        if (random.nextBoolean()) {
            closeBooks();
            tellers().forEach(teller -> confirm(teller::greet));
        } else {
            tellers().forEach(teller -> confirm(teller::greet));
            closeBooks();
        }
    }

    private void confirm(final Supplier<Call> request) {
        final Call call = request.get();
        await(() -> call.answered() != Call.NEVER, () -> "Answers: " + call + " has no answer");
        Violation.unless(call.isConfirmed(), () -> "Progress: " + call + " fails in a healthy cluster");
    }

    private void closeBooks() {
        cluster.runFor(QUIET);
        final Teller reader = anyOf(tellers());
        if (fillsQueue) {
            cluster.await(reader.limitQueue(false), LAST);
            cluster.runFor(QUIET);
        }
        confirm(reader::audit);
        final SortedMap<Long, Place> journal = cluster.await(reader.readJournal(), LAST);
        final List<Long> jobs = new ArrayList<>();
        final List<Long> events = new ArrayList<>();
        final Subscription consumer = reader.business.jobs.consumeAsync(1, job -> {
            if (job.attempt() == 1) {
                jobs.add(job.value());
            }
            return CompletableFuture.completedFuture(null);
        });
        final Subscription subscriber =
                reader.business.events.subscribe(From.oldest(), "", (place, key, run) -> events.add(run));
        final Duration end = cluster.now().plus(LAST);
        int before;
        do {
            before = jobs.size() + events.size();
            cluster.runFor(Duration.ofSeconds(1));
        } while (jobs.size() + events.size() > before && cluster.now().compareTo(end) < 0);
        consumer.close();
        subscriber.close();
        ledger.check(new Ledger.Evidence(journal, jobs, events));
        counts.merge("commits that were shared", ledger.sharedCommits(), Long::sum);
        counts.merge("commits unknown to their callers", ledger.unknownCommits(), Long::sum);
    }

    /**
     * Restores some of the backups, one after another, and checks each. With the last, the bank goes on under these
     * faults.
     */
    public void restoreBackups(final Runnable faults) {
        final Ledger original = ledger;
        final List<Backups.Taken> left = new ArrayList<>(backups.taken());
        Violation.unless(!left.isEmpty(), () -> "Backups: none has succeeded");
        counts.put("backups", (long) left.size());
        isRestored = true;
        for (int restores = Math.min(RESTORES, left.size()); restores > 0; restores--) {
            final Backups.Taken backup = left.remove(random.nextInt(left.size()));
            restore(backup);
            ledger = original.restoredTo(
                    backup.began(),
                    cluster.await(anyOf(tellers()).readJournal(), LAST).keySet());
            if (restores > 1) {
                closeBooks();
            } else {
                workThrough(faults);
            }
        }
    }

    private void restore(final Backups.Taken backup) {
        count("restores");
        onClients.keySet().forEach(SimulatedClient::kill);
        onClients.clear();
        cluster.up().forEach(node -> cluster.crash(node.value()));
        cluster.runFor(QUIET);
        backups.restore(backup);
        start();
        awaitService();
    }
}
