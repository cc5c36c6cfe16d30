/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.PayloadCodec;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A state machine whose state stands for all entries that led to it, so that a lost, doubled or misplaced command shows
 * in every later state. All replicas of a run share one of these, which remembers how each state was reached.
 */
final class DurableChain implements StateMachine<DurableChain.State, Long, DurableChain.State> {

    /** In place of a command, for the entry of a round. */
    private static final long ROUND = 0;

    /**
     * A state.
     *
     * @param link number of the last entry in {@link #links}
     * @param writers the last command of each replica, which ends with that replica
     */
    record State(int link, SortedMap<GroupMember, Long> writers) {}

    private record Link(int previous, int length, long command, Place place) {}

    private static final PayloadCodec<Long> COMMANDS = new PayloadCodec<>() {
        @Override
        public byte[] encode(final Long command) {
            return ByteBuffer.allocate(Long.BYTES).putLong(command).array();
        }

        @Override
        public Long decode(final byte[] payload) {
            return ByteBuffer.wrap(payload).getLong();
        }
    };

    private static final PayloadCodec<State> STATES = new PayloadCodec<>() {
        @Override
        public byte[] encode(final State state) {
            final ByteBuffer buffer = ByteBuffer.allocate(Integer.BYTES + 2 * Long.BYTES * state.writers.size())
                    .putInt(state.link);
            state.writers.forEach((member, command) ->
                    buffer.putInt(member.node().value()).putInt(member.number()).putLong(command));
            return buffer.array();
        }

        @Override
        public State decode(final byte[] payload) {
            final ByteBuffer buffer = ByteBuffer.wrap(payload);
            final State state = new State(buffer.getInt(), new TreeMap<>());
            while (buffer.hasRemaining()) {
                state.writers.put(new GroupMember(NodeId.of(buffer.getInt()), buffer.getInt()), buffer.getLong());
            }
            return state;
        }
    };

    /** With chunks so short that a transfer has several. */
    static final ReplicationSettings<State, Long> SETTINGS =
            ReplicationSettings.ofInMemory(COMMANDS, STATES).withChunkBytes(24);

    private final List<Link> links = new ArrayList<>(List.of(new Link(0, 0, ROUND, Place.NONE)));
    private final Map<Link, Integer> numbers = new HashMap<>();

    @Override
    public State initialState() {
        return new State(0, new TreeMap<>());
    }

    @Override
    public Applied<State, State> apply(
            final State state, final Long command, final GroupMember sender, final Place place) {
        final State next = after(state, command, place);
        next.writers.put(sender, command);
        return new Applied<>(next, next);
    }

    @Override
    public State retain(final State state, final SortedSet<GroupMember> stayed, final Place place) {
        final State next = after(state, ROUND, place);
        next.writers.keySet().retainAll(stayed);
        return next;
    }

    private State after(final State state, final long command, final Place place) {
        final int number = numbers.computeIfAbsent(new Link(state.link, lengthOf(state) + 1, command, place), link -> {
            links.add(link);
            return links.size() - 1;
        });
        return new State(number, new TreeMap<>(state.writers));
    }

    /** How many entries led to this state. */
    int lengthOf(final State state) {
        return links.get(state.link).length;
    }

    Place placeOf(final State state) {
        return links.get(state.link).place;
    }

    /** Whether {@code later} is {@code earlier}, or was reached from it. */
    boolean leadsTo(final State earlier, final State later) {
        int link = later.link;
        while (links.get(link).length > lengthOf(earlier)) {
            link = links.get(link).previous;
        }
        return link == earlier.link;
    }

    /** The commands that led to this state, the last one first. */
    List<Long> commandsOf(final State state) {
        return Stream.iterate(links.get(state.link), link -> link.length > 0, link -> links.get(link.previous))
                .map(Link::command)
                .filter(command -> command != ROUND)
                .toList();
    }
}
