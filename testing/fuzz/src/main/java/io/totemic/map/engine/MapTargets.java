/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.fuzz.CodecTarget;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import io.totemic.map.MapSettings;
import io.totemic.map.core.Hints;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Testimony;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.Extras;
import io.totemic.map.data.Fence;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Message;
import io.totemic.map.data.RangeCondition;
import io.totemic.map.data.Serial;
import io.totemic.map.data.Span;
import io.totemic.memory.Footprint;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.RepeatableTargets;
import java.util.List;
import java.util.TreeSet;

/** What the replicas of a map send to each other. Commands and states are also applied. */
public final class MapTargets {

    private static final GroupMember WRITER = new GroupMember(NodeId.of(2), 1);
    private static final Place VERSION = new Place(4, 7);
    private static final Place PLACE = new Place(4, 8);
    private static final MapMachine MACHINE =
            new MapMachine(MapState.EMPTY, state -> Footprint.NONE, key -> key, stored -> stored, () -> 0);

    private static final MapCommand.Write FIRST = new MapCommand.Write(
            List.of(
                    new Change(bytes(1), Condition.ABSENT, Change.Action.PUT, bytes(5), 1, false),
                    new Change(bytes(2), Condition.ANY, Change.Action.PUT, bytes(6), Change.FOR_EVER, true)),
            MapSettings.LIMIT_BYTES,
            Hints.NONE,
            null,
            Testimony.NONE);

    private static final MapCommand.Write SECOND = new MapCommand.Write(
            List.of(
                    new Change(bytes(1), Condition.version(VERSION), Change.Action.TOUCH, null, 3, true),
                    new Change(bytes(2), Condition.PRESENT, Change.Action.REMOVE, null, Change.FOR_EVER, false),
                    new Change(bytes(3), Condition.ABSENT, Change.Action.CHECK, null, Change.FOR_EVER, false)),
            MapSettings.LIMIT_BYTES,
            Hints.NONE,
            null,
            Testimony.NONE);

    private static final MapCommand.Write HINTED = new MapCommand.Write(
            FIRST.changes().subList(1, 2),
            MapSettings.LIMIT_BYTES,
            new Hints(true, false, 1, new Hints.Turn(3, 1_000, List.of(Span.of(bytes(2))))),
            null,
            Testimony.NONE);

    private static final MapCommand.Write FENCED = new MapCommand.Write(
            HINTED.changes(), MapSettings.LIMIT_BYTES, Hints.NONE, Fence.of("lock", VERSION), Testimony.NONE);

    private static final MapCommand.Write TRANSACTION = new MapCommand.Write(
            List.of(Change.removalOfPrefix(bytes(2))),
            MapSettings.LIMIT_BYTES,
            Hints.NONE,
            null,
            Testimony.NONE,
            new Extras(
                    List.of(new RangeCondition(new Span(bytes(1), bytes(0), bytes(1)), 1, VERSION)),
                    List.of(
                            new Message(Message.Kind.JOB, "q", null, bytes(7), 0, 5L, "trace"),
                            Message.event("t", "k", bytes(8)))),
            2);

    private static final MapCommand DELIVERED = new MapCommand.Delivered("totemic.topic/t", new Serial(PLACE, 1));

    /** In this map, keys that begin with the same byte are equal. */
    private static final MapState STATE = MapState.EMPTY
            .indexedBy(key -> key.length() == 0 ? key : bytes(key.content()[0]))
            .write(FIRST, WRITER, VERSION)
            .state();

    private MapTargets() {}

    /** Writes and ticks. */
    public static FuzzTarget commands() {
        return new CodecTarget<>(
                MapCodecs.COMMANDS,
                List.of(FIRST, SECOND, new MapCommand.Tick(1), HINTED, FENCED, TRANSACTION, DELIVERED),
                command -> apply(STATE, command));
    }

    /** The results that are sent with a state, for writes that may be repeated. */
    public static FuzzTarget results() {
        return new CodecTarget<>(
                MapCodecs.RESULTS,
                List.of(
                        new MapResult.Written(VERSION),
                        new MapResult.Unmet(1, STATE.entries().get(bytes(2))),
                        new MapResult.Full(1_000),
                        new MapResult.Stale(VERSION),
                        new MapResult.Ticked(true),
                        new MapResult.RangeChanged(1),
                        new MapResult.Written(VERSION, true, STATE.entries().get(bytes(2)))),
                result -> {});
    }

    /** Whole maps. */
    public static FuzzTarget states() {
        return new CodecTarget<>(
                MapCodecs.STATES,
                List.of(
                        MapState.EMPTY,
                        STATE,
                        STATE.write(FENCED, WRITER, PLACE).state(),
                        STATE.write(TRANSACTION, WRITER, VERSION).state()),
                state -> apply(state, SECOND));
    }

    /** Commands with the numbers that make them safe to repeat. */
    public static FuzzTarget numberedCommands() {
        return RepeatableTargets.commands(MACHINE, MapCodecs.COMMANDS, FIRST);
    }

    /** A map with the answers that its replicas remember. */
    public static FuzzTarget sessions() {
        return RepeatableTargets.states(MACHINE, MapCodecs.STATES, MapCodecs.RESULTS, FIRST);
    }

    private static void apply(final MapState state, final MapCommand command) {
        final MapState applied = MACHINE.apply(state, command, WRITER, PLACE).state();
        final MapState left = applied.tick(new MapCommand.Tick(applied.tick() + 1), Place.NONE)
                .state()
                .retain(new TreeSet<>(), Place.NONE);
        final MapState received = MapCodecs.STATES.decode(MapCodecs.STATES.encode(left));
        Expect.that(
                received.equals(left) && received.bytes() == left.bytes() && received.isTimed() == left.isTimed(),
                "a map that is received is the one that was sent");
    }

    private static Bytes bytes(final int content) {
        return Bytes.of(new byte[] {(byte) content});
    }
}
