/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static io.totemic.totem.core.Totems.node;
import static io.totemic.totem.core.Totems.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.protocol.message.Reservation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 of three is the sequencer, from seq 10 on. */
final class SequencerTest {

    private static final RingId RING = Totems.ring(1, 8);
    private static final Reservation RESERVATION = new Reservation(1, 7, 8_000);

    private final Sequencer sequencer = new Sequencer(node(1));
    private final Effects<SequencerEffect> out = new Effects<>();
    private int tokenSeq = RESERVATION.id();

    @BeforeEach
    void grant() {
        sequencer.onGrant(
                new Sequencer.Grant(token(10).build(), nodes(1, 2, 3), Sequencer.REST_NS, 9 * Sequencer.REST_NS));
    }

    @Test
    void shouldNumberForwardsThatArriveTogetherInOneFrameWithTheStrictestDemand() {
        sequencer.onForwards(List.of(forward(2, 1, Forward.ANY, 5), forward(3, 1, 1, 5)), out);

        assertThat(frames()).singleElement().satisfies(frame -> {
            assertThat(frame.seq()).isEqualTo(11);
            assertThat(frame.sender()).isEqualTo(node(1));
            assertThat(Bundle.mayLack(frame)).isOne();
            assertThat(Bundle.of(frame).parts()).extracting(Bundle.Part::writer).containsExactly(node(2), node(3));
        });
    }

    @Test
    void shouldLetEachMessageOfAFrameKeepItsWriterAndBeCounted() {
        final SendQueue queue = new SendQueue(1_000);
        queue.unblockApplication();
        queue.add(Totems.message(5));
        queue.add(Totems.message(6));
        final byte[] packet = queue.nextPacket().payload();
        sequencer.onForwards(
                Stream.of(2, 3)
                        .map(writer -> new Forward(node(writer), RING, RESERVATION.id(), 1, 0, 0, false, packet))
                        .toList(),
                out);
        final PacketReader reader = new PacketReader();
        reader.reset(nodes(1, 2, 3));
        final List<DeliveredMessage> messages = new ArrayList<>();

        reader.read(frames().get(0), messages);

        assertThat(messages)
                .extracting(each -> each.index() + ": " + each.length() + " from " + each.sender())
                .containsExactly("0: 5 from 2", "1: 6 from 2", "2: 5 from 3", "3: 6 from 3");
        assertThat(MessageCount.endingIn(frames().get(0))).isEqualTo(4);
    }

    @Test
    void shouldDropDuplicatesStrangersAndForwardsOfAnotherReservation() {
        send(2, 1, 5);
        out.clear();

        send(2, 1, 5);
        send(4, 1, 5);
        sequencer.onForwards(List.of(new Forward(node(3), RING, 6, 1, 0, 0, false, new byte[1])), out);

        assertThat(out.asList()).hasSize(3).containsOnly(new SequencerEffect.ReportDropped());
        assertThat(sequencer.state()).isEqualTo(Sequencer.State.TOKEN_AWAY);
    }

    @Test
    void shouldFreeTheTokenWhenAForwardWasLost() {
        rest();

        send(2, 2, 5);

        assertThat(frames()).isEmpty();
        assertThat(tokens()).singleElement().matches(token -> !token.isReserved() && token.vetoHops() == 3);
    }

    @Test
    void shouldPassTheTokenOnWithTheHighestSeqAfterItsRest() {
        rest();
        send(2, 1, 5);

        sequencer.onTime(Sequencer.REST_NS - 1, out);
        assertThat(tokens()).isEmpty();
        sequencer.onTime(Sequencer.REST_NS, out);

        assertThat(tokens()).singleElement().matches(token -> token.isReserved() && token.seq() == 11);
    }

    @Test
    void shouldNotRestWhileAMemberMissesAFrameNorPassATokenTwice() {
        rest();
        send(2, 1, 5);
        sequencer.onTime(Sequencer.REST_NS, out);
        out.clear();
        final OrfToken behind = token(11).aru(10, 3).build();

        sequencer.onToken(behind, 0, out);
        sequencer.onToken(behind, 0, out);

        assertThat(tokens()).hasSize(1);
    }

    @Test
    void shouldNumberUntilAWantedTokenIsBackAndNotAfter() {
        sequencer.onWanted(out);
        send(2, 1, 5);
        sequencer.onToken(token(10).build(), 0, out);
        send(2, 2, 5);

        assertThat(frames()).hasSize(1);
        assertThat(tokens()).singleElement().matches(token -> !token.isReserved() && token.seq() == 11);
    }

    @Test
    void shouldEndAtAVetoAndWithItsRing() {
        sequencer.onToken(token(10).vetoHops(1).build(), 0, out);
        assertThat(sequencer.state()).isEqualTo(Sequencer.State.OFF);

        grant();
        sequencer.onSuspend();
        assertThat(sequencer.state()).isEqualTo(Sequencer.State.OFF);
    }

    @Test
    void shouldKeepPaceWithAMajority() {
        final int fitting = SequencerWindow.IN_FLIGHT_BYTES / 8_000;
        IntStream.rangeClosed(1, fitting + 2).forEach(number -> send(1, number, 8_000));
        assertThat(frames().size()).isLessThan(fitting + 2);

        sequencer.onReceipt(new Receipt(node(2), RING, 15, 0), out);

        assertThat(frames()).hasSize(fitting + 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 8_000})
    void shouldStopWhenTooMuchIsKeptForASilentMember(final int bytes) {
        int number = 0;
        do {
            out.clear();
            send(1, ++number, bytes);
            sequencer.onReceipt(new Receipt(node(2), RING, 10 + number, 0), out);
        } while (!frames().isEmpty() && number < SortQueue.CAPACITY);
        final int limit = Math.min(SequencerWindow.KEPT_FRAMES, SequencerWindow.KEPT_BYTES / bytes);
        assertThat(number - 1).isBetween(limit * 9 / 10, limit);

        for (int i = 0; i < SequencerWindow.RETURNS_UNTIL_FREED; i++) {
            assertThat(frames()).isEmpty();
            sequencer.onToken(token(9 + number).build(), 0, out);
            sequencer.onTime(Sequencer.REST_NS, out);
        }

        assertThat(frames()).hasSize(1);
    }

    private void rest() {
        for (int i = 0; i <= Sequencer.RETURNS_WITHOUT_REST; i++) {
            sequencer.onToken(token(10).build(), 0, out);
        }
        assertThat(tokens()).hasSize(Sequencer.RETURNS_WITHOUT_REST);
        out.clear();
    }

    private void send(final int writer, final int number, final int bytes) {
        sequencer.onForwards(List.of(forward(writer, number, 0, bytes)), out);
    }

    private static Forward forward(final int writer, final int number, final int mayLack, final int bytes) {
        return new Forward(node(writer), RING, RESERVATION.id(), number, 0, mayLack, false, new byte[bytes]);
    }

    private OrfToken.Draft token(final int seq) {
        return OrfToken.draft(node(3), RING)
                .tokenSeq(tokenSeq++)
                .seq(seq)
                .aru(seq, 0)
                .reservation(RESERVATION);
    }

    private List<RegularMessage> frames() {
        return effects(SequencerEffect.PassFrames.class)
                .flatMap(passed -> passed.frames().stream())
                .toList();
    }

    private List<OrfToken> tokens() {
        return effects(SequencerEffect.PassToken.class)
                .map(SequencerEffect.PassToken::token)
                .toList();
    }

    private <T> Stream<T> effects(final Class<T> type) {
        return out.asList().stream().filter(type::isInstance).map(type::cast);
    }
}
