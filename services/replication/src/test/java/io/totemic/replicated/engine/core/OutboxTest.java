/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.Effects;
import io.totemic.protocol.group.SendResult;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutboxTest {

    private final Outbox outbox = new Outbox(1000);
    private final Effects<ReplicaEffect> effects = new Effects<>();

    @Test
    void shouldHandOverAtOnceIfCapacityWasReportedBeforeTheRefusal() {
        outbox.offer(List.of(), Entry.read(1));
        outbox.send(true, effects);
        effects.clear();

        outbox.onCapacity();
        outbox.send(true, effects);
        assertThat(effects.isEmpty()).isTrue();

        outbox.onSendResult(SendResult.TryAgain.INSTANCE);
        outbox.send(true, effects);
        assertThat(effects.asList()).hasSize(1);
    }

    @Test
    void shouldWaitAfterARefusal() {
        outbox.offer(List.of(), Entry.read(1));
        outbox.send(true, effects);
        effects.clear();
        outbox.onSendResult(SendResult.TryAgain.INSTANCE);

        outbox.send(true, effects);
        assertThat(effects.isEmpty()).isTrue();

        outbox.onCapacity();
        outbox.send(true, effects);
        assertThat(effects.asList()).hasSize(1);
    }

    @Test
    void shouldPutWhatWaitsIntoOneMessageBehindTheAgreement() {
        outbox.offer(List.of(), Entry.read(1));
        outbox.offer(List.of(), Entry.read(2));
        outbox.add(new ReplicaMessage.Open(4, 1, AgreedRoster.NONE));

        outbox.send(true, effects);
        outbox.onSendResult(SendResult.Accepted.INSTANCE);
        outbox.send(true, effects);

        assertThat(effects.asList())
                .containsExactly(
                        new ReplicaEffect.Multicast(new ReplicaMessage.Open(4, 1, AgreedRoster.NONE)),
                        new ReplicaEffect.Multicast(
                                new ReplicaMessage.Requests(List.of(Entry.read(1), Entry.read(2)))));
    }

    @Test
    void shouldNotSayAgainWhatBelongsToARoundThatIsOver() {
        outbox.add(new ReplicaMessage.Open(4, 1, AgreedRoster.NONE));
        outbox.send(true, effects);
        outbox.forgetRounds();
        effects.clear();

        outbox.onSendResult(SendResult.TryAgain.INSTANCE);
        outbox.onCapacity();
        outbox.send(true, effects);

        assertThat(effects.isEmpty()).isTrue();
    }

    @Test
    void shouldKeepSpacersInTheMessageOfTheirRequest() {
        final Entry write = Entry.write(2, new byte[40_000]);
        final Outbox roomy = new Outbox(100_000);
        roomy.offer(List.of(new byte[1], new byte[1]), write);

        roomy.send(true, effects);

        final List<Entry> sent = new ArrayList<>();
        effects.drainTo(effect ->
                sent.addAll(((ReplicaMessage.Requests) ((ReplicaEffect.Multicast) effect).message()).entries()));
        assertThat(sent).hasSize(3).endsWith(write);
    }
}
