/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.TotemicNode;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.supervision.Supervised;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** Supervised actors on simulated nodes, in virtual time. */
final class SupervisedActorTest {

    private static final Duration SOON = Duration.ofSeconds(10);

    /** The messages of the actor under test. */
    private sealed interface Command {}

    private record Stop() implements Command {}

    private record FallIll() implements Command {}

    private record AreYouWell(ActorRef<Done> replyTo) implements Command {}

    private final List<String> screen = new ArrayList<>();

    private Behavior<Command> worker(final SimulatedCluster cluster, final TotemicNode node) {
        return Behaviors.setup(context -> {
            say(cluster, node, "starts");
            final boolean[] isIll = new boolean[1];
            return Behaviors.receive(Command.class)
                    .onMessage(Stop.class, stop -> Behaviors.stopped())
                    .onMessage(FallIll.class, ill -> {
                        isIll[0] = true;
                        return Behaviors.same();
                    })
                    .onMessage(AreYouWell.class, question -> {
                        if (!isIll[0]) {
                            question.replyTo().tell(Done.getInstance());
                        }
                        return Behaviors.same();
                    })
                    .onSignal(PostStop.class, signal -> {
                        say(cluster, node, "stops");
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    private void say(final SimulatedCluster cluster, final TotemicNode node, final String what) {
        screen.add(node.self() + " " + what + " at " + cluster.now().toSeconds());
    }

    private List<String> said(final String begin) {
        return screen.stream().filter(line -> line.startsWith(begin)).toList();
    }

    @SimulatedTest(nodes = 3, seeds = 20)
    @Tag("full")
    @Tag("virtual")
    void shouldRunOnlyWhereThereIsQuorum(final SimulatedCluster cluster) {
        cluster.spawnOnEach(
                "worker",
                node -> Supervised.behavior(node, () -> worker(cluster, node))
                        .whileQuorate()
                        .create());
        cluster.start().awaitOneRing().runFor(SOON);
        assertThat(screen).hasSize(3).allMatch(line -> line.contains("starts"));

        cluster.partition(nodes(1), nodes(2, 3)).awaitRing(SOON, 2, 3).awaitQuorum(2, SOON);

        assertThat(said("1 "))
                .as("before the others are quorate")
                .hasSize(2)
                .last()
                .asString()
                .contains("stops");
        cluster.runFor(SOON);
        // The others may stop it until they agree that node 1 is lost.
        assertThat(said("2 ")).last().asString().contains("starts");
        assertThat(said("3 ")).last().asString().contains("starts");

        cluster.join().awaitOneRing().runFor(SOON);

        assertThat(said("1 ")).hasSize(3).last().asString().contains("starts");
    }

    @SimulatedTest(nodes = 1, seeds = 3)
    void shouldReplaceAnActorThatDoesNotAnswer(final SimulatedCluster cluster) {
        final PerNode<Command> workers = cluster.spawnOnEach(
                "worker",
                node -> Supervised.behavior(node, () -> worker(cluster, node))
                        .withHeartbeat(Duration.ofSeconds(2), Duration.ofSeconds(1), AreYouWell::new)
                        .create());
        cluster.start().awaitOneRing().runFor(Duration.ofMinutes(1));
        assertThat(screen).as("a healthy actor").hasSize(1);

        workers.tell(1, new FallIll());
        cluster.runFor(SOON);

        assertThat(screen).hasSize(3).last().asString().contains("starts");
    }

    @SimulatedTest(nodes = 1, seeds = 3)
    void shouldEndWithAnActorThatStops(final SimulatedCluster cluster) {
        final PerNode<Command> workers = cluster.spawnOnEach(
                "worker",
                node -> Supervised.behavior(node, () -> worker(cluster, node)).create());
        cluster.start().awaitOneRing().runFor(SOON);

        workers.tell(1, new Stop());
        cluster.runFor(SOON);

        assertThat(screen).hasSize(2).last().asString().contains("stops");
    }
}
