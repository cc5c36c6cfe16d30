/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An outbox against the inboxes of two terms. */
final class OutboxTest implements Outbox.Effects<String> {

    private static final GroupMember SELF = new GroupMember(NodeId.of(3), 1);
    private static final GroupMember FIRST = new GroupMember(NodeId.of(1), 1);
    private static final GroupMember SECOND = new GroupMember(NodeId.of(2), 1);

    private final Outbox<String> outbox = new Outbox<>(SELF, Outbox.baseOf(8), 2, this);
    private final Inbox first = new Inbox(1, "eu");
    private final Inbox second = new Inbox(1, "eu");
    private final List<Frame.Letter> sent = new ArrayList<>();
    private final List<String> ends = new ArrayList<>();
    private boolean hasLease = true;

    @Override
    public void send(final Frame.Letter letter) {
        sent.add(letter);
    }

    @Override
    public void end(final String caller, final Frame.Outcome outcome, final byte[] payload) {
        ends.add(caller + " " + outcome);
    }

    @Override
    public boolean hasGivenUp(final String caller) {
        return caller.equals("withdrawn");
    }

    @Override
    public boolean maySend() {
        return hasLease;
    }

    private void add(final String... callers) {
        Stream.of(callers).forEach(caller -> outbox.add(new Outbox.Message("eu", caller, new byte[0], true), caller));
    }

    private Stream<String> sentTo(final GroupMember holder) {
        return sent.stream().filter(letter -> letter.to().equals(holder)).map(Frame.Letter::key);
    }

    @Test
    void shouldSendAgainInOrderOnlyWhatTheClosedTermHasNotTaken() {
        outbox.onServing(FIRST, first.announcement());
        add("a", "b", "c");
        assertThat(first.take(SELF, sent.get(0).number())).isTrue();
        first.drain(1);
        assertThat(first.take(SELF, sent.get(1).number())).isFalse();
        assertThat(first.isDrained(0)).isFalse();
        first.onTick();
        assertThat(first.isDrained(0)).isTrue();

        outbox.onServing(SECOND, second.announcement());
        add("d");
        assertThat(sentTo(SECOND)).isEmpty();
        outbox.onClosed(FIRST, first.farewell());
        outbox.onUnsent(sent.get(1), "news of the earlier attempt");

        assertThat(ends).containsExactly("a UNKNOWN");
        assertThat(sentTo(SECOND)).containsExactly("b", "c", "d");
    }

    @Test
    void shouldSendNothingAgainThatALostHolderMayHaveTaken() {
        outbox.onServing(FIRST, first.announcement());
        add("a");

        hasLease = false;
        add("withdrawn", "b");
        outbox.onLeft(Set.of(FIRST));
        outbox.onServing(SECOND, second.announcement());
        assertThat(sent).hasSize(1);
        hasLease = true;
        outbox.onTick();

        assertThat(ends).containsExactly("a UNKNOWN", "withdrawn NOT_HANDLED");
        assertThat(sentTo(SECOND)).containsExactly("b");
    }

    @Test
    void shouldNotTakeAnAnswerToItsEarlierLifeForItsOwn() {
        final Outbox<String> restarted = new Outbox<>(SELF, Outbox.baseOf(12), 2, this);
        outbox.onServing(FIRST, first.announcement());
        add("before the crash");
        restarted.onServing(FIRST, first.announcement());
        restarted.add(new Outbox.Message("eu", "", new byte[0], true), "after the crash");

        restarted.onAnswer(new Frame.Answer(SELF, sent.get(0).number(), Frame.Outcome.DONE, new byte[0]));

        assertThat(ends).isEmpty();
    }

    @Test
    void shouldEndEachLetterOnceWhenItsTimeIsOver() {
        add("waiting");
        outbox.onTick();
        outbox.onTick();
        add("sent");
        outbox.onTick();
        outbox.onServing(FIRST, first.announcement());
        outbox.onTick();
        outbox.onTick();
        outbox.onAnswer(new Frame.Answer(SELF, sent.get(0).number(), Frame.Outcome.DONE, new byte[0]));

        assertThat(ends).containsExactly("waiting NOT_HANDLED", "sent UNKNOWN");
        assertThat(outbox.isEmpty()).isTrue();
    }
}
