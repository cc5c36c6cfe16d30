/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post.core;

import io.totemic.protocol.group.GroupMember;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The letters that one term has taken. It takes the letters of each sender up to some point and none after it, so one
 * number for each sender says which of them may be sent again.
 *
 * <pre>
 * state     event                                  next      a letter is
 * SERVING   the term ends                          DRAINING  taken
 * DRAINING  all are answered, or the time is over  CLOSED    ignored
 * CLOSED                                                     ignored
 * </pre>
 *
 * <p>Not thread-safe; called only by the actor of the post.
 */
public final class Inbox {

    private final long term;
    private final String office;
    private final SortedMap<GroupMember, Long> taken = new TreeMap<>();
    private int unanswered;
    private boolean isServing = true;
    private long ticksLeft;
    private long settledAtTick;

    public Inbox(final long term, final String office) {
        this.term = term;
        this.office = office;
    }

    public Frame.Serving announcement() {
        return new Frame.Serving(term, office);
    }

    /** Whether the letter is taken. Each that is must lead to {@link #onAnswered}. */
    public boolean take(final GroupMember sender, final long number) {
        if (isServing) {
            taken.put(sender, number);
            unanswered++;
        }
        return isServing;
    }

    public void onAnswered() {
        unanswered--;
    }

    /** These senders are gone for good. One that is only out of reach may still need its number. */
    public void onGone(final Set<GroupMember> members) {
        taken.keySet().removeAll(members);
    }

    /** The term is over. Its letters get so many ticks for their answers, or fewer if an earlier call has said so. */
    public void drain(final long ticks) {
        ticksLeft = isServing ? ticks : Math.min(ticks, ticksLeft);
        isServing = false;
    }

    public void onTick() {
        ticksLeft--;
    }

    /** A receiver may have put a letter aside that wants no answer, so it gets until this tick. */
    public void settleUntil(final long tick) {
        settledAtTick = tick;
    }

    public boolean isDrained(final long tick) {
        return !isServing && ((unanswered == 0 && tick >= settledAtTick) || ticksLeft <= 0);
    }

    public Frame.Closed farewell() {
        return new Frame.Closed(term, new TreeMap<>(taken));
    }
}
