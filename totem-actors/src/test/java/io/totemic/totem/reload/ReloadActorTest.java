/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Alarm;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.ProtocolMessage;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.RingId;
import io.totemic.protocol.RingTime;
import io.totemic.totem.BarrierCommand;
import io.totemic.totem.HolderCommand;
import io.totemic.totem.RingProbe;
import io.totemic.totem.core.DeliveredMessage;
import io.totemic.totem.core.ServiceEvent;
import io.totemic.totem.core.ServiceId;
import io.totemic.totem.reload.core.Reading;
import io.totemic.totem.reload.core.ReloadId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/**
 * The wiring of reloads, on a node that is alone on its ring: every message has a handler, and effects reach the right
 * receiver.
 */
class ReloadActorTest {

    private static final NodeId SELF = NodeId.of(1);
    private static final NodeSet ALONE = NodeSet.of(SELF);
    private static final RegularConfiguration CONFIGURATION =
            new RegularConfiguration(new RingId(SELF, 4), ALONE, ALONE, Level.CURRENT);

    private final TestInbox<BarrierCommand> barrier = TestInbox.create();
    private final TestInbox<HolderCommand> holder = TestInbox.create();
    private final TestInbox<ReloadResult> answers = TestInbox.create();
    private final List<String> applied = new ArrayList<>();
    private final List<Long> alarms = new ArrayList<>();
    private final RingTime time = new RingTime() {
        @Override
        public long nowNs() {
            return 5;
        }

        @Override
        public Alarm alarm(final Runnable onDue) {
            return alarms::add;
        }
    };
    private final BehaviorTestKit<ProtocolMessage> actor = BehaviorTestKit.create(ReloadActor.create(
            SELF,
            NodeSet.of(SELF, NodeId.of(2)),
            () -> CompletableFuture.completedFuture(new Reading.Ready(() -> applied.add("file"), "")),
            time,
            RingProbe.NONE));

    @Test
    void shouldHandleEveryMessage() {
        final List<ProtocolMessage> examples = List.of(
                new Reloading.Wire(barrier.getRef(), holder.getRef()),
                new ServiceEvent.ConfigurationChanged(CONFIGURATION),
                new ServiceEvent.Synchronised(CONFIGURATION, ALONE, new TreeMap<>(), null),
                new ServiceEvent.MessagesDelivered(List.of()),
                new ServiceEvent.GapReached(new RingId(NodeId.of(1), 4), 1),
                new ServiceEvent.CreditReturned(3),
                new ServiceEvent.VerdictChanged(new QuorumVerdict(QuorumVerdict.State.QUORATE, 1, 1, 1)),
                new Reloading.Reload("", answers.getRef()),
                new Reloading.FileRead(ReloadId.NONE, new Reading.Refused("wrong")),
                new Reloading.DeadlineDue(7),
                new Reloading.NodesChanged(ALONE),
                new Reloading.ChangedAlone(),
                new ServiceEvent.DeliverySuspended());
        final List<Class<?>> messages = Stream.of(Reloading.Command.class, ServiceEvent.class)
                .<Class<?>>flatMap(type -> Stream.of(type.getPermittedSubclasses()))
                .toList();

        assertThat(examples.stream().<Class<?>>map(Object::getClass).toList())
                .as("an example of each message")
                .containsExactlyInAnyOrderElementsOf(messages);
        for (final ProtocolMessage example : examples) {
            actor.run(example);
            assertThat(actor.returnedBehavior())
                    .as("%s", example.getClass().getSimpleName())
                    .isNotEqualTo(Behaviors.unhandled());
        }
        // Shows that the check can fail: a message of another protocol is unhandled.
        actor.run(new HolderCommand.Throttle(false));
        assertThat(actor.returnedBehavior()).isEqualTo(Behaviors.unhandled());
    }

    @Test
    void shouldReadTheFileAndApplyItWithTheOrder() {
        actor.run(new Reloading.Wire(barrier.getRef(), holder.getRef()));
        actor.run(new ServiceEvent.ConfigurationChanged(CONFIGURATION));
        final BarrierCommand.Contribute contributed = (BarrierCommand.Contribute) barrier.receiveMessage();
        assertThat(contributed.service()).isEqualTo(ServiceId.CFG);
        final TreeMap<NodeId, byte[]> contributions = new TreeMap<>();
        contributions.put(SELF, contributed.contribution());
        actor.run(new ServiceEvent.Synchronised(CONFIGURATION, ALONE, contributions, null));

        actor.run(new Reloading.Reload("", answers.getRef()));
        deliver();
        actor.runOne();
        assertThat(applied).isEmpty();
        deliver();

        assertThat(applied).containsExactly("file");
        assertThat(answers.receiveMessage()).isEqualTo(new ReloadResult.Made(NodeSet.of(NodeId.of(2))));
        assertThat(alarms).contains(10_000_000_005L).endsWith(Long.MAX_VALUE);
    }

    /** Delivers what the actor has submitted, in order. */
    private void deliver() {
        assertThat(holder.hasMessages()).isTrue();
        while (holder.hasMessages()) {
            final HolderCommand.Submit submit = (HolderCommand.Submit) holder.receiveMessage();
            actor.run(new ServiceEvent.MessagesDelivered(List.of(new DeliveredMessage(
                    ServiceId.CFG,
                    SELF,
                    CONFIGURATION.ringId(),
                    1,
                    0,
                    submit.messages().get(0).body(),
                    0,
                    submit.messages().get(0).body().length,
                    null))));
        }
    }
}
