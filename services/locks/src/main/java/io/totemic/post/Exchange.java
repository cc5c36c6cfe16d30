/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post;

import io.totemic.Group;
import io.totemic.GroupEvent;
import io.totemic.calls.PendingCalls;
import io.totemic.log.NodeLoggers;
import io.totemic.post.core.Frame;
import io.totemic.post.core.Inbox;
import io.totemic.post.core.Outbox;
import io.totemic.post.core.PostCodec;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.NotSentException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;

/** Connects the {@link Outbox} and the {@link Inbox}es of a member to its group and its offices. Part of the actor. */
final class Exchange implements Outbox.Effects<PostSignal.Send> {

    static final Duration TICK = Duration.ofMillis(250);

    private static final long TIMEOUT_TICKS = Post.TIMEOUT.dividedBy(TICK);

    /** How long a hand-over waits for open answers. */
    private static final long DRAIN_TICKS = Duration.ofSeconds(5).dividedBy(TICK);

    /** How long after a tell it waits, for an actor that stashes its messages while it loads its state. */
    private static final long SETTLE_TICKS = 1 + Duration.ofSeconds(1).dividedBy(TICK);

    private record Served(Inbox inbox, PostSignal.Serve serve) {}

    private record Taken(long term, long dueTick, int bytes) {}

    private final Group<byte[]> group;
    private final ActorRef<PostSignal> actor;
    private final BooleanSupplier hasLease;
    private final Outbox<PostSignal.Send> outbox;
    private final Map<Long, Served> terms = new LinkedHashMap<>();
    private final Set<Long> draining = new LinkedHashSet<>();

    /** The parcels without a result, the oldest first. */
    private final Map<Parcel<?, ?>, Taken> taken = new LinkedHashMap<>();

    /** Letters and answers of this member to itself, which need no ring. */
    private final Queue<Frame> local = new ArrayDeque<>();

    /** Announcements that the ring has not accepted. */
    private final List<Frame> unsent = new ArrayList<>();

    private long takenBytes;
    private long lastTerm;
    private long tick;
    private long settledAtTick;
    private long unreadable;

    Exchange(
            final Group<byte[]> group,
            final RingId joinedOn,
            final BooleanSupplier hasLease,
            final ActorRef<PostSignal> actor) {
        this.hasLease = hasLease;
        this.group = group;
        this.actor = actor;
        lastTerm = Outbox.baseOf(joinedOn.seq());
        outbox = new Outbox<>(group.self(), lastTerm, TIMEOUT_TICKS, this);
    }

    void on(final PostSignal signal) {
        if (signal instanceof PostSignal.Send send) {
            outbox.add(send.message(), send);
        } else if (signal instanceof PostSignal.Heard heard) {
            onEvent(heard.event());
        } else if (signal instanceof PostSignal.Handled handled) {
            onHandled(handled);
        } else if (signal instanceof PostSignal.Serve serve) {
            serve(serve);
        } else if (signal instanceof PostSignal.TermOver over) {
            drain(over.term());
        } else if (signal instanceof PostSignal.Unsent failed) {
            onUnsent(failed.frame(), failed.why());
        } else if (signal instanceof PostSignal.Tick) {
            onTick();
        }
        while (!local.isEmpty()) {
            onFrame(group.self(), local.remove());
        }
    }

    boolean awaitsTime() {
        return !outbox.isEmpty() || !taken.isEmpty() || !unsent.isEmpty() || tick < settledAtTick;
    }

    boolean isIdle() {
        return outbox.isEmpty() && terms.isEmpty();
    }

    private void onEvent(final GroupEvent<byte[]> event) {
        if (event instanceof GroupEvent.ConfigurationChanged<byte[]> changed) {
            outbox.onLeft(changed.left().keySet());
            final Set<GroupMember> gone = new TreeSet<>(changed.left().keySet());
            gone.removeIf(member -> changed.left().get(member) == ChangeReason.NODEDOWN);
            terms.values().forEach(served -> served.inbox.onGone(gone));
            if (!changed.joined().isEmpty()) {
                terms.values().forEach(served -> multicast(served.inbox.announcement()));
            }
        } else if (event instanceof GroupEvent.Delivered<byte[]> delivered
                && !PostCodec.isForAnother(delivered.message(), group.self())) {
            PostCodec.decode(delivered.message())
                    .ifPresentOrElse(
                            frame -> onFrame(delivered.sender(), frame), () -> onUnreadable(delivered.sender()));
        }
    }

    private void onUnreadable(final GroupMember sender) {
        if (Long.bitCount(++unreadable) == 1) {
            NodeLoggers.get("totemic.LOCK")
                    .warn("{}: dropped {} unreadable messages, the last from {}", group.name(), unreadable, sender);
        }
    }

    private void onFrame(final GroupMember sender, final Frame frame) {
        if (frame instanceof Frame.Letter letter) {
            onLetter(sender, letter);
        } else if (frame instanceof Frame.Answer answer) {
            outbox.onAnswer(answer);
        } else if (frame instanceof Frame.Serving serving) {
            outbox.onServing(sender, serving);
        } else if (frame instanceof Frame.Closed closed) {
            outbox.onClosed(sender, closed);
        }
    }

    private void serve(final PostSignal.Serve serve) {
        final long term = ++lastTerm;
        terms.put(term, new Served(new Inbox(term, serve.name()), serve));
        multicast(terms.get(term).inbox.announcement());
        final var _ = serve.office().whenOver().thenRun(() -> actor.tell(new PostSignal.TermOver(term)));
    }

    private void onLetter(final GroupMember sender, final Frame.Letter letter) {
        final Served served = terms.get(letter.term());
        // An office that is not held never is again, so no later letter is taken either.
        if (served == null || !served.serve.office().isHeld() || !served.inbox.take(sender, letter.number())) {
            return;
        }
        if (taken.size() >= PendingCalls.CALLS_MAX || takenBytes >= PendingCalls.BYTES_MAX) {
            served.inbox.onAnswered();
            final String why = "too many messages wait for their receivers on node "
                    + group.self().node();
            answer(sender, letter.number(), Frame.Outcome.NOT_HANDLED, why.getBytes(StandardCharsets.UTF_8));
            return;
        }
        if (!letter.wantsAnswer()) {
            settledAtTick = tick + SETTLE_TICKS;
            served.inbox.settleUntil(settledAtTick);
        }
        final Parcel<?, ?> parcel = served.serve.deliver().apply(letter);
        taken.put(parcel, new Taken(letter.term(), tick + TIMEOUT_TICKS, letter.payload().length));
        takenBytes += letter.payload().length;
        final var handled = new PostSignal.Handled(letter.term(), sender, letter.number(), parcel);
        final var _ = parcel.result.thenRun(() -> actor.tell(handled));
    }

    private void onHandled(final PostSignal.Handled handled) {
        takenBytes -= taken.remove(handled.parcel()).bytes;
        final Parcel.Result result = handled.parcel().result.join();
        answer(handled.sender(), handled.number(), result.outcome(), result.payload());
        final Served served = terms.get(handled.term());
        if (served != null) {
            served.inbox.onAnswered();
            closeIfDrained(handled.term());
        }
    }

    private void drain(final long term) {
        final Served served = terms.get(term);
        draining.add(term);
        served.inbox.drain(served.serve.office().refusal().isEmpty() ? DRAIN_TICKS : 0);
        closeIfDrained(term);
    }

    private void closeIfDrained(final long term) {
        final Served served = terms.get(term);
        if (!served.inbox.isDrained(tick)) {
            return;
        }
        terms.remove(term);
        draining.remove(term);
        taken.forEach((parcel, of) -> {
            if (of.term == term) {
                parcel.giveUp("the term of its receiver has ended");
            }
        });
        multicast(served.inbox.farewell());
        served.serve.drained().complete(null);
    }

    private void onTick() {
        tick++;
        outbox.onTick();
        taken.entrySet().stream()
                .takeWhile(each -> each.getValue().dueTick < tick)
                .forEach(each -> each.getKey().giveUp("its receiver has not answered in time"));
        for (final long term : List.copyOf(draining)) {
            terms.get(term).inbox.onTick();
            drain(term);
        }
        final List<Frame> due = List.copyOf(unsent);
        unsent.clear();
        due.stream()
                .filter(frame -> !(frame instanceof Frame.Serving serving) || terms.containsKey(serving.term()))
                .forEach(this::multicast);
    }

    /** The sender of a lost answer waits until its time is over. */
    private void onUnsent(final Frame frame, final String why) {
        if (frame instanceof Frame.Letter letter) {
            outbox.onUnsent(letter, why);
        } else if (!(frame instanceof Frame.Answer)) {
            unsent.add(frame);
        }
    }

    private void answer(final GroupMember to, final long number, final Frame.Outcome outcome, final byte[] payload) {
        sendTo(to, new Frame.Answer(to, number, outcome, payload));
    }

    private void sendTo(final GroupMember to, final Frame frame) {
        if (to.equals(group.self())) {
            local.add(frame);
        } else {
            multicast(frame);
        }
    }

    private void multicast(final Frame frame) {
        final var _ = group.multicast(PostCodec.encode(frame)).whenComplete((sent, failure) -> {
            // Any other failure comes with the end of the node, which ends all letters as unknown.
            if (failure != null && failure.getCause() instanceof NotSentException refused) {
                actor.tell(new PostSignal.Unsent(frame, refused.getMessage()));
            }
        });
    }

    @Override
    public void send(final Frame.Letter letter) {
        sendTo(letter.to(), letter);
    }

    @Override
    public void end(final PostSignal.Send caller, final Frame.Outcome outcome, final byte[] payload) {
        caller.onEnded().accept(outcome, payload);
    }

    @Override
    public boolean maySend() {
        return hasLease.getAsBoolean();
    }

    @Override
    public boolean hasGivenUp(final PostSignal.Send caller) {
        return caller.hasGivenUp().getAsBoolean();
    }
}
