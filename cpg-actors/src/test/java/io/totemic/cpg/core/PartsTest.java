/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import static io.totemic.cpg.core.GroupsDriver.OTHER;
import static io.totemic.cpg.core.GroupsDriver.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendOptions;
import io.totemic.protocol.group.SendResult;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Large messages that the node receives or passes on in parts. */
final class PartsTest {

    private static final int PART = 700_000;

    private final GroupsDriver driver = new GroupsDriver();
    private final GroupMember program = driver.joinForParts("g", 4711);
    private final byte[] message = new byte[3 * PART];

    PartsTest() {
        new Random(1).nextBytes(message);
    }

    @Test
    void shouldGivePartsToAProgramAndTheWholeToOthersAtThePlaceOfTheLastPart() {
        final GroupMember actor = driver.join("g", 0);
        driver.send(actor, SendOptions.AGREED, message);
        driver.deliverAll();

        final List<MemberEvent.Delivered> parts = delivered(true);
        final byte[] joined = new byte[message.length];
        parts.stream()
                .map(MemberEvent.Delivered::content)
                .forEach(part -> part.copyTo(0, joined, part.offset(), part.length()));
        assertThat(joined).isEqualTo(message);
        assertThat(delivered(false)).singleElement().satisfies(whole -> {
            assertThat(whole.payload()).isEqualTo(message);
            assertThat(whole.position()).isEqualTo(parts.get(parts.size() - 1).position());
        });
    }

    @Test
    void shouldAnswerTheLastPartOnlyWhenTheMessageIsDelivered() {
        driver.join("g", 0);
        final long last = sendAllParts();
        assertThat(driver.answerOf(last)).isNull();

        driver.deliverAll();

        assertThat(driver.answerOf(last)).isEqualTo(SendResult.Accepted.INSTANCE);
        assertThat(delivered(false))
                .singleElement()
                .extracting(MemberEvent.Delivered::payload)
                .isEqualTo(message);
    }

    @Test
    void shouldRefuseAMessageThatAJoinTearsAfterItsLastPart() {
        final long last = sendAllParts();

        driver.joinOther(7, "g");
        driver.deliverAll();

        assertThat(driver.answerOf(last)).isEqualTo(SendResult.TryAgain.INSTANCE);
        assertThat(completed()).isZero();
    }

    @Test
    void shouldRefuseTheNextPartAfterANewRingAndDeliverTheRepetitionOnce() {
        driver.sendPart(program, message, 0, PART);
        driver.deliverOne();
        driver.synchronise(new RingId(SELF, 8), NodeSet.of(SELF), QuorumVerdict.State.QUORATE);

        assertThat(driver.answerOf(driver.sendPart(program, message, PART, PART)))
                .isEqualTo(SendResult.TryAgain.INSTANCE);
        sendAllParts();
        driver.deliverAll();

        assertThat(completed()).isOne();
    }

    @Test
    void shouldLetASenderGoOnThatHasGivenItsMessageUp() {
        driver.sendPart(program, message, 0, PART);
        assertThat(driver.answerOf(driver.send(program, SendOptions.AGREED, new byte[1]))
                        .isAccepted())
                .isTrue();

        driver.sendPart(program, message, 0, PART);
        driver.leave(program);
        driver.deliverAll();

        assertThat(driver.other).last().asString().startsWith("left");
        assertThat(completed()).isZero();
    }

    @Test
    void shouldHaveAllNodesDropAMessageThatIsGivenUp() {
        driver.join("g", 0);
        driver.sendPart(program, message, 0, PART);
        driver.deliverAll();

        driver.abandonParts(program);
        driver.deliverAll();

        assertThat(driver.groups.counters().brokenChains()).isOne();
        assertThat(completed()).isZero();
    }

    /** libcpg would write beyond its buffer, or deliver what it has not filled. */
    @Test
    void shouldPassOnNoPartThatDoesNotFitItsMessage() {
        driver.joinOther(7, "g");
        driver.deliver(OTHER, CpgMessage.firstChunk(7, 0, 2 * PART, new byte[PART]));
        driver.deliver(OTHER, CpgMessage.chunk(7, 0, true, new byte[PART + 1]));
        driver.deliver(OTHER, CpgMessage.firstChunk(7, 1, 2 * PART, new byte[PART]));
        driver.deliver(OTHER, CpgMessage.chunk(7, 1, false, new byte[PART]));

        assertThat(delivered(true)).extracting(part -> part.content().offset()).containsExactly(0, 0);
    }

    @Test
    void shouldLetProgramsTakeTurnsBesideAMemberThatNeedsWholeMessages() {
        driver.joinOther(7, "g");
        final int earlier = driver.joinOther(
                        GroupMember.ofProcess(OTHER, 815, 0).number(), "g")
                .number();
        driver.deliver(OTHER, CpgMessage.firstChunk(earlier, 0, 2 * PART, new byte[PART]));
        driver.send(program, SendOptions.AGREED, message);
        driver.deliverAll();
        assertThat(completed()).isZero();

        driver.deliver(OTHER, CpgMessage.chunk(earlier, 0, true, new byte[PART]));
        driver.deliverAll();

        assertThat(completed()).isEqualTo(2);
    }

    @Test
    void shouldTakeTheTurnFromASenderThatStops() {
        driver.joinOther(7, "g");
        final int earlier = driver.joinOther(
                        GroupMember.ofProcess(OTHER, 815, 0).number(), "g")
                .number();
        driver.deliver(OTHER, CpgMessage.firstChunk(earlier, 0, 2 * PART, new byte[PART]));
        driver.send(program, SendOptions.AGREED, message);
        driver.deliverAll();

        driver.nowNs += LargeTurns.SILENCE_NS;
        driver.time();
        driver.deliverAll();

        assertThat(completed()).isOne();
    }

    private long sendAllParts() {
        for (int offset = 0; offset < 2 * PART; offset += PART) {
            final long ticket = driver.sendPart(program, message, offset, PART);
            driver.deliverAll();
            assertThat(driver.answerOf(ticket)).isEqualTo(SendResult.Accepted.INSTANCE);
        }
        return driver.sendPart(program, message, 2 * PART, PART);
    }

    private long completed() {
        return delivered(true).stream()
                .map(MemberEvent.Delivered::content)
                .filter(part -> part.offset() + part.length() == part.wholeLength())
                .count();
    }

    private List<MemberEvent.Delivered> delivered(final boolean isPart) {
        return driver.events.stream()
                .filter(MemberEvent.Delivered.class::isInstance)
                .map(MemberEvent.Delivered.class::cast)
                .filter(event ->
                        isPart == (event.content().length() < event.content().wholeLength()))
                .toList();
    }
}
