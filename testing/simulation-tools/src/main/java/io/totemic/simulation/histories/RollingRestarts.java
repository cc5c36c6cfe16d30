/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.PayloadCodec;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Execute;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Each node in turn leaves and is started again, as soon as the previous one is back on the ring or some seconds later,
 * and one other node crashes meanwhile. Clients on all nodes increment a counter, and no value that one of them
 * received may be returned again.
 */
final class RollingRestarts implements History {

    private static final int PAUSE_MAX_MS = 5_000;
    private static final int DOWN_MAX_MS = 6_000;
    private static final int REST_MAX_MS = 200;
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(60);

    /** States have between 1 byte and 20 MB, and most of them are small. */
    private static final double STATE_BYTES_MAX_LOG = Math.log(20e6);

    /** A counter, with this many additional bytes that are sent to each replica. */
    private record Count(int ballast) implements StateMachine<Long, Long, Long> {
        @Override
        public Long initialState() {
            return 0L;
        }

        @Override
        public Applied<Long, Long> apply(
                final Long state, final Long command, final GroupMember sender, final Place place) {
            return new Applied<>(state + command, state + command);
        }

        private PayloadCodec<Long> numbers(final int bytes) {
            return new PayloadCodec<>() {
                @Override
                public byte[] encode(final Long number) {
                    return ByteBuffer.allocate(Long.BYTES + bytes)
                            .putLong(number)
                            .array();
                }

                @Override
                public Long decode(final byte[] payload) {
                    return ByteBuffer.wrap(payload).getLong();
                }
            };
        }

        private ReplicationSettings<Long, Long> settings() {
            return ReplicationSettings.ofInMemory(numbers(0), numbers(ballast));
        }
    }

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final List<String> mistakes = new ArrayList<>();
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private long greatest;
    private Duration lastDone = Duration.ZERO;
    private Variation variation;

    /** For this cluster, in which all nodes are down. */
    RollingRestarts(final SimulatedCluster cluster) {
        this.cluster = cluster;
        variation = Variation.plain(cluster.all().size());
        random = cluster.random();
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
        final Count machine = new Count((int) Math.exp(random.nextDouble() * STATE_BYTES_MAX_LOG));
        final PerNode<Command<Long, Long, Long>> replicas = cluster.spawnOnEach(
                "replica", node -> ReplicatedStateMachine.create(node, "count", machine, machine.settings()));
        cluster.spawnOnEach("client", node -> client(replicas.on(node.self().value())));
        cluster.start().awaitOneRing().runFor(Duration.ofSeconds(1));
        final int nodes = cluster.all().size();
        final int crashedBeside = 1 + random.nextInt(nodes);
        final SideFaults side = new SideFaults(cluster, variation);
        for (int node = 1; node <= nodes; node++) {
            if (random.nextBoolean()) {
                cluster.runFor(Duration.ofMillis(random.nextInt(PAUSE_MAX_MS)));
            }
            side.step();
            cluster.leave(node);
            if (node == crashedBeside) {
                crashOneBeside(node);
            }
            cluster.runFor(Duration.ofMillis(random.nextInt(DOWN_MAX_MS)))
                    .start(node)
                    .awaitOneRing();
            count("restarts", 1);
        }
        side.end();
        if (random.nextInt(3) == 0) {
            restartAllAtOnce();
        }
        final Duration end = cluster.now();
        cluster.runUntil("something is counted again", () -> lastDone.compareTo(end) > 0, ANSWERED_WITHIN);
        return mistakes;
    }

    /** As when an operator deletes all containers and relies on their replacements. */
    private void restartAllAtOnce() {
        final int[] all =
                cluster.all().asList().stream().mapToInt(NodeId::value).toArray();
        cluster.runFor(Duration.ofMillis(random.nextInt(PAUSE_MAX_MS))).awaitOneRing();
        // A node starts again only after its hand-over, which can take longer than the forming of a ring.
        cluster.leave(all).start(all).awaitOneRing(ANSWERED_WITHIN);
        count("restarts of all nodes at once", 1);
    }

    private void crashOneBeside(final int node) {
        cluster.runFor(Duration.ofMillis(random.nextInt(DOWN_MAX_MS)));
        final List<NodeId> others = cluster.up().minus(NodeId.of(node)).asList();
        final int crashed = others.get(random.nextInt(others.size())).value();
        cluster.crash(crashed)
                .runFor(Duration.ofMillis(random.nextInt(DOWN_MAX_MS)))
                .start(crashed);
        count("crashes", 1);
    }

    private void count(final String what, final long number) {
        counts.merge(what, number, Long::sum);
    }

    private record Next() {}

    private record Answered(Answer<Long> answer) {}

    /** Increments the counter again and again. The result must be greater than any that was known before the call. */
    private Behavior<Object> client(final ActorRef<Command<Long, Long, Long>> replica) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            final ActorRef<Object> self = context.getSelf();
            final ActorRef<Answer<Long>> answers = context.spawn(
                    Behaviors.receiveMessage(answer -> {
                        self.tell(new Answered(answer));
                        return Behaviors.same();
                    }),
                    "answers");
            final long[] before = new long[1];
            self.tell(new Next());
            return Behaviors.receiveMessage(message -> {
                if (message instanceof Next) {
                    before[0] = greatest;
                    replica.tell(new Execute<>(1L, answers));
                } else if (message instanceof Answered answered) {
                    onAnswer(before[0], answered.answer());
                    timers.startSingleTimer(new Next(), Duration.ofMillis(1 + random.nextInt(REST_MAX_MS)));
                }
                return Behaviors.same();
            });
        }));
    }

    private void onAnswer(final long before, final Answer<Long> answer) {
        count("answers " + answer.getClass().getSimpleName(), 1);
        if (answer instanceof Done<Long> done) {
            lastDone = cluster.now();
            if (done.result() <= before) {
                mistakes.add("Forgotten: counted to " + before + ", but after that " + done.result()
                        + " was answered, at " + cluster.now());
            }
            greatest = Math.max(greatest, done.result());
        }
    }
}
