/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.TotemicNode;
import io.totemic.cpg.SendLine;
import io.totemic.node.NodeFacade;
import io.totemic.node.NodeGuardian;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.quorum.lease.RingCalendar;
import io.totemic.spi.NodeResources;
import io.totemic.totem.link.EndedNodes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Actors that fail or keep their thread. In real time, because simulated nodes share one thread. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SupervisedTest {

    private static final int RESTARTS = 3;
    private static final Duration SHORT = Duration.ofMillis(100);

    private final ActorTestKit kit = ActorTestKit.create();
    private final AtomicInteger instances = new AtomicInteger();
    private final AtomicBoolean isStuck = new AtomicBoolean();

    @AfterAll
    void end() {
        kit.shutdownTestKit();
    }

    @Test
    void shouldInterruptAnActorThatWaitsAndReplaceIt() {
        final TestProbe<String> answers = kit.createTestProbe();
        final ActorRef<String> supervised = spawn(Behaviors.receiveMessage(message -> {
            if (message.equals("wait")) {
                new CountDownLatch(1).await();
            }
            answers.ref().tell(message + " by " + instances.get());
            return Behaviors.same();
        }));
        supervised.tell("first");
        answers.expectMessage("first by 1");

        supervised.tell("wait");

        answers.awaitAssert(Duration.ofSeconds(20), () -> {
            supervised.tell("again");
            return answers.expectMessage(SHORT, "again by 2");
        });
        assertThat(isStuck).isFalse();
    }

    @Test
    void shouldReportAnActorThatIgnoresInterruptsAndStartNoOther() {
        final AtomicBoolean mayEnd = new AtomicBoolean();
        final TestProbe<String> probe = kit.createTestProbe();
        final ActorRef<String> supervised = spawn(Behaviors.receiveMessage(message -> {
            while (!mayEnd.get()) {
                Thread.onSpinWait();
            }
            return Behaviors.same();
        }));

        supervised.tell("loop");

        probe.awaitAssert(Duration.ofSeconds(20), () -> assertThat(isStuck).isTrue());
        assertThat(instances).hasValue(1);
        mayEnd.set(true);
        probe.awaitAssert(Duration.ofSeconds(20), () -> assertThat(instances).hasValue(2));
    }

    @Test
    void shouldRestartAnActorThatFailsAndFailAfterTooManyTimes() {
        final TestProbe<String> probe = kit.createTestProbe();
        final ActorRef<String> supervised = spawn(Behaviors.receiveMessage(message -> {
            if (message.equals("fail")) {
                throw new IllegalStateException("planted");
            }
            probe.ref().tell(message + " by " + instances.get());
            return Behaviors.same();
        }));

        for (int i = 1; i <= RESTARTS + 1; i++) {
            final String answer = "well by " + i;
            probe.awaitAssert(Duration.ofSeconds(20), () -> {
                supervised.tell("well");
                return probe.expectMessage(SHORT, answer);
            });
            supervised.tell("fail");
        }

        probe.expectTerminated(supervised, Duration.ofSeconds(20));
        assertThat(instances).hasValue(RESTARTS + 1);
    }

    private ActorRef<String> spawn(final Behavior<String> behavior) {
        instances.set(0);
        isStuck.set(false);
        return kit.spawn(Supervised.behavior(node(), () -> {
                    instances.incrementAndGet();
                    return behavior;
                })
                .withHeartbeat(SHORT, SHORT)
                .withGrace(SHORT)
                .withRestarts(RESTARTS, Duration.ofMinutes(1), SHORT)
                .whenStuck(() -> isStuck.set(true))
                .create());
    }

    /** A node of which only the clock is needed. */
    private TotemicNode node() {
        final long originNs = System.nanoTime();
        final LeaseTerm lease = new LeaseTerm(() -> System.nanoTime() - originNs);
        return new NodeFacade(
                () -> NodeId.of(1),
                CompletableFuture.completedFuture(new NodeGuardian.ProtocolActors(
                        kit.system().ignoreRef(),
                        kit.system().ignoreRef(),
                        new SendLine(kit.system().ignoreRef()),
                        kit.system().ignoreRef(),
                        () -> Duration.ofSeconds(1),
                        () -> Duration.ofSeconds(1),
                        new EndedNodes(),
                        lease.lease(),
                        new RingCalendar(() -> 0),
                        Optional.empty(),
                        kit.system().ignoreRef(),
                        null,
                        kit.system().ignoreRef())),
                new CompletableFuture<>(),
                null,
                new NodeResources());
    }
}
