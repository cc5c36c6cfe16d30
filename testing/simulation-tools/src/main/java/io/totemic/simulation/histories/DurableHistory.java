/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.TotemicNode;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Unknown;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.simulation.histories.DurableChain.State;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Clients on all nodes use a durable state machine under {@link DurableFaults}.
 *
 * <ul>
 *   <li>Durability: all states that clients and subscribers of serving replicas have seen are of one history.
 *   <li>Linearizability: an answer includes all that was answered before its call, and places grow.
 *   <li>AtMostOnce: no command is executed twice, and none that was refused.
 *   <li>Ghost: what belonged to a replica has ended when its successor serves.
 *   <li>Rest: in the end all replicas serve the same state, without an operator, and have answered every request.
 * </ul>
 */
final class DurableHistory implements History {

    private static final Duration FAULTS = Duration.ofSeconds(20);
    private static final Duration LAST = Duration.ofSeconds(30);
    private static final Duration SERVED = Duration.ofMillis(500);
    private static final int LOG_BYTES_MAX = 8_000;

    /** A request, and the last state that anybody had been answered with before it. */
    record Call(long number, NodeId node, boolean isRead, State before) {}

    private final SimulatedCluster cluster;
    private final DurableChain chain = new DurableChain();
    private final long logBytes;
    private final CatchUps catchUps;
    private final TreeMap<Long, Call> open = new TreeMap<>();
    private final Set<Long> refused = new HashSet<>();
    private final Set<NodeId> served = new TreeSet<>();
    private final TreeMap<NodeId, View<State>> views = new TreeMap<>();
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final List<String> mistakes = new ArrayList<>();
    private State lastSeen = chain.initialState();
    private State lastAnswered = lastSeen;
    private long calls;
    private boolean isOpen = true;
    private Variation variation;

    /** For this cluster, in which all nodes are down. */
    DurableHistory(final SimulatedCluster cluster) {
        this.cluster = cluster;
        variation = Variation.plain(cluster.all().size());
        catchUps = new CatchUps(cluster, "chain", counts);
        logBytes = 1L + cluster.random().nextInt(LOG_BYTES_MAX);
    }

    @Override
    public SortedMap<String, Long> counts() {
        return counts;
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
        final PerNode<DurableClient.Order> clients = cluster.spawnOnEach("client", node -> {
            replicaEnded(node.self());
            return DurableClient.create(node, this);
        });
        catchUps.mixBuilds();
        cluster.start();
        new DurableFaults(cluster, clients::tell, this::count, this::hasEachNodeServed)
                .inject(FAULTS, new SideFaults(cluster, variation));
        if (mistakes.isEmpty()) {
            cluster.awaitOneRing().runFor(SERVED);
            isOpen = false;
            checkRest();
        }
        final Set<Long> executed = new HashSet<>();
        for (final long command : chain.commandsOf(lastSeen)) {
            check(
                    executed.add(command) && !refused.contains(command),
                    () -> "AtMostOnce: command " + command + " was executed again, or although it was refused");
        }
        return mistakes;
    }

    private void checkRest() {
        final Duration end = cluster.now().plus(LAST);
        while (!isAtRest() && cluster.now().compareTo(end) < 0) {
            cluster.runFor(SERVED);
        }
        check(
                isAtRest(),
                () -> "Rest: " + open.size() + " requests are open, and the replicas are "
                        + cluster.up().asList().stream()
                                .map(node ->
                                        cluster.totemic(node.value()).replicas().status())
                                .toList());
    }

    private boolean isAtRest() {
        return open.isEmpty()
                && views.size() == cluster.all().size()
                && views.values().stream()
                        .allMatch(view -> view.isServing() && view.state().equals(lastSeen));
    }

    List<String> mistakes() {
        return mistakes;
    }

    SplittableRandom random() {
        return cluster.random();
    }

    boolean isOpen() {
        return isOpen;
    }

    /** Whether each disk has had the state. */
    boolean hasEachNodeServed() {
        return served.size() == cluster.all().size();
    }

    Behavior<Command<State, Long, State>> replica(final TotemicNode node) {
        return ReplicatedStateMachine.create(
                node,
                "chain",
                chain,
                DurableChain.SETTINGS
                        .durable(logBytes)
                        .withChunkBytes(CatchUps.chunkBytes(cluster, DurableChain.SETTINGS.chunkBytes())));
    }

    void replicaEnded(final NodeId node) {
        views.remove(node);
        open.values().removeIf(call -> call.node.equals(node));
    }

    /** Takes the views of a replica that starts now. */
    Consumer<View<State>> subscriber() {
        final long earlierCalls = calls;
        return view -> {
            views.put(view.self().node(), view);
            if (view.isServing()) {
                served.add(view.self().node());
                catchUps.onServing(view.self().node());
                seen(view.self().node(), view.state());
                check(
                        view.state().writers().getOrDefault(view.self(), Long.MAX_VALUE) > earlierCalls,
                        () -> "Ghost: " + view.self() + " is taken for the replica that had its name before");
            }
        };
    }

    Call called(final NodeId node) {
        final Call call = new Call(++calls, node, random().nextInt(4) == 0, lastAnswered);
        open.put(call.number, call);
        return call;
    }

    void answered(final Call call, final Answer<State> answer) {
        open.remove(call.number);
        if (answer instanceof Done<State> done) {
            count("operations");
            final State state = done.result();
            seen(call.node, state);
            final int least = call.isRead ? 0 : 1;
            check(
                    chain.lengthOf(state) - chain.lengthOf(call.before) >= least
                            && done.place().compareTo(chain.placeOf(call.before)) >= least,
                    () -> "Linearizability: request " + call.number + " has the place " + done.place()
                            + ", and began after " + chain.placeOf(call.before));
            lastAnswered = chain.lengthOf(state) > chain.lengthOf(lastAnswered) ? state : lastAnswered;
        } else if (answer instanceof Unknown<State>) {
            count("unknown");
        } else {
            count("refused");
            refused.add(call.number);
        }
    }

    private void seen(final NodeId node, final State state) {
        if (chain.leadsTo(lastSeen, state)) {
            lastSeen = state;
        }
        check(
                chain.leadsTo(state, lastSeen),
                () -> "Durability: node " + node + " shows a state at " + chain.placeOf(state)
                        + " that lacks what was seen at " + chain.placeOf(lastSeen));
    }

    /** Only the first mistake is noted: the others follow from it. */
    private void check(final boolean holds, final Supplier<String> mistake) {
        if (!holds && mistakes.isEmpty()) {
            mistakes.add(mistake.get() + ", after " + cluster.now());
        }
    }

    void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }
}
