/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post.core;

import io.totemic.post.core.Frame.Outcome;
import io.totemic.protocol.group.GroupMember;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The letters of one member that have no answer yet. A letter is addressed to one term, and is sent again only if that
 * term has said that it has not taken it. All open letters for an office go to the same term, which keeps their order.
 *
 * <pre>
 * state    event                                   next     result
 * WAITING  a term serves, and the node may send    SENT
 * WAITING  its time is over, or it is withdrawn    (none)   NOT_HANDLED
 * SENT     answer                                  (none)   as the answer says
 * SENT     the term closes, and has not taken it   WAITING
 * SENT     the term closes, and has taken it       (none)   UNKNOWN
 * SENT     the holder leaves, or the time is over  (none)   UNKNOWN
 * </pre>
 *
 * <p>Not thread-safe; called only by the actor of the post.
 *
 * @param <C> who waits for a letter
 */
public final class Outbox<C> {

    /** What an outbox has its actor do. These must not call back. */
    public interface Effects<C> {
        void send(Frame.Letter letter);

        void end(C caller, Outcome outcome, byte[] payload);

        boolean hasGivenUp(C caller);

        /** False while this node may be cut off. A letter that it sent then could only end as unknown. */
        boolean maySend();
    }

    /** What the application sends. */
    public record Message(String office, String key, byte[] payload, boolean wantsAnswer) {}

    private record Address(GroupMember member, long term) {}

    private record Open<C>(long number, Message message, C caller, long dueTick) {}

    private static final class Line {
        /** All of these come before all that wait. */
        private final SortedSet<Long> sent = new TreeSet<>();

        private final SortedSet<Long> waiting = new TreeSet<>();

        /** Null until a term is chosen. */
        private Address to;
    }

    private static final String NOBODY =
            "no node within reach has run its receiver in time: check the name, and that this node has quorum";

    private final GroupMember self;
    private final long ticksMax;
    private final Effects<C> out;
    private final Map<Address, String> offices = new LinkedHashMap<>();
    private final Map<String, List<Address>> holders = new HashMap<>();
    private final Map<String, Line> lines = new LinkedHashMap<>();

    /** The oldest comes first. */
    private final Map<Long, Open<C>> open = new LinkedHashMap<>();

    private long lastNumber;
    private long tick;

    /** Letters get numbers after {@code base}, and end after so many ticks. */
    public Outbox(final GroupMember self, final long base, final long ticksMax, final Effects<C> out) {
        lastNumber = base;
        this.self = self;
        this.ticksMax = ticksMax;
        this.out = out;
    }

    /**
     * Where the numbers of letters and terms begin for a member that has joined on this ring. A node that restarts gets
     * the same member again, and must not take a late letter or answer for one of its own.
     */
    public static long baseOf(final long ringSeq) {
        return (ringSeq & 0xFF_FFFF) << 38;
    }

    public void add(final Message message, final C caller) {
        final Open<C> letter = new Open<>(++lastNumber, message, caller, tick + ticksMax);
        open.put(letter.number, letter);
        lines.computeIfAbsent(message.office, absent -> new Line()).waiting.add(letter.number);
        address(message.office);
    }

    public void onServing(final GroupMember holder, final Frame.Serving serving) {
        final Address address = new Address(holder, serving.term());
        if (offices.putIfAbsent(address, serving.office()) == null) {
            holders.computeIfAbsent(serving.office(), absent -> new ArrayList<>())
                    .add(address);
            address(serving.office());
        }
    }

    public void onClosed(final GroupMember holder, final Frame.Closed closed) {
        forget(
                new Address(holder, closed.term()),
                closed.taken().getOrDefault(self, 0L),
                "its receiver has stopped without an answer");
    }

    /** Nobody will say which letters these members have taken. */
    public void onLeft(final Set<GroupMember> members) {
        for (final Address address : List.copyOf(offices.keySet())) {
            if (members.contains(address.member)) {
                forget(address, Long.MAX_VALUE, "node " + address.member.node() + " has ended or is out of reach");
            }
        }
    }

    public void onAnswer(final Frame.Answer answer) {
        end(answer.number(), answer.outcome(), answer.payload());
    }

    /** The ring has not accepted this letter. */
    public void onUnsent(final Frame.Letter letter, final String why) {
        final Open<C> known = open.get(letter.number());
        if (known != null && new Address(letter.to(), letter.term()).equals(lineOf(known).to)) {
            fail(known.number, Outcome.NOT_HANDLED, why);
        }
    }

    public void onTick() {
        tick++;
        for (final Open<C> letter :
                open.values().stream().takeWhile(each -> each.dueTick < tick).toList()) {
            if (lineOf(letter).waiting.contains(letter.number)) {
                fail(letter.number, Outcome.NOT_HANDLED, NOBODY);
            } else {
                fail(letter.number, Outcome.UNKNOWN, "its receiver has not answered in time");
            }
        }
        List.copyOf(lines.keySet()).forEach(this::address);
    }

    public boolean isEmpty() {
        return open.isEmpty();
    }

    private void forget(final Address address, final long lastTaken, final String why) {
        final String office = offices.remove(address);
        if (office == null) {
            return;
        }
        holders.computeIfPresent(office, (same, all) -> all.remove(address) && all.isEmpty() ? null : all);
        final Line line = lines.get(office);
        if (line != null && address.equals(line.to)) {
            line.to = null;
            final List<Long> taken =
                    line.sent.stream().filter(number -> number <= lastTaken).toList();
            line.waiting.addAll(line.sent);
            line.sent.clear();
            taken.forEach(number -> fail(number, Outcome.UNKNOWN, why));
            address(office);
        }
    }

    /** Sends the letters that wait for this office, if a term serves it. */
    private void address(final String office) {
        final Line line = lines.get(office);
        final List<Address> all = holders.get(office);
        if (line == null || all == null || line.waiting.isEmpty() || !out.maySend()) {
            return;
        }
        if (line.to == null) {
            // A role can have several holders, among which the senders spread.
            line.to = all.get(Math.floorMod(self.node().value(), all.size()));
        }
        while (!line.waiting.isEmpty()) {
            final Open<C> letter = open.get(line.waiting.first());
            if (out.hasGivenUp(letter.caller)) {
                fail(letter.number, Outcome.NOT_HANDLED, "it was withdrawn");
            } else {
                line.waiting.remove(letter.number);
                line.sent.add(letter.number);
                send(letter, line.to);
            }
        }
    }

    private void send(final Open<C> letter, final Address to) {
        final Message message = letter.message;
        out.send(
                new Frame.Letter(to.member, to.term, letter.number, message.wantsAnswer, message.key, message.payload));
    }

    private Line lineOf(final Open<C> letter) {
        return lines.get(letter.message.office);
    }

    private void fail(final long number, final Outcome outcome, final String why) {
        end(number, outcome, why.getBytes(StandardCharsets.UTF_8));
    }

    private void end(final long number, final Outcome outcome, final byte[] payload) {
        final Open<C> letter = open.remove(number);
        if (letter != null) {
            final Line line = lineOf(letter);
            line.sent.remove(number);
            line.waiting.remove(number);
            if (line.sent.isEmpty() && line.waiting.isEmpty()) {
                lines.remove(letter.message.office);
            }
            out.end(letter.caller, outcome, payload);
        }
    }
}
