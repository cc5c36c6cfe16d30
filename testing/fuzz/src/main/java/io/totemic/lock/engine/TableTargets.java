/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.fuzz.CodecTarget;
import io.totemic.fuzz.FuzzTarget;
import io.totemic.lock.core.Owner;
import io.totemic.lock.core.TableState;
import io.totemic.lock.engine.LockTableMachine.Change;
import io.totemic.lock.engine.LockTableMachine.Kind;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.TreeSet;

/** What the replicas of a lock table send to each other. Changes and states are also applied. */
public final class TableTargets {

    private static final GroupMember STAYING = new GroupMember(NodeId.of(1), 1);
    private static final GroupMember LOST = new GroupMember(NodeId.of(2), 1);
    private static final Place PLACE = new Place(4, 9);
    private static final LockTableMachine MACHINE = new LockTableMachine();
    private static final Change SETTLE = new Change(Kind.SETTLE, 0, "", new Place(4, 8));

    private static final TableState STATE = TableState.EMPTY
            .acquire("a", new Owner(LOST, 1), false, true, new Place(4, 1))
            .state()
            .acquire("a", new Owner(STAYING, 1), true, true, new Place(4, 2))
            .state()
            .acquire("b", new Owner(STAYING, 2), true, true, new Place(4, 3))
            .state();

    private TableTargets() {}

    /** Requests, releases, and the end of a takeover delay. */
    public static FuzzTarget changes() {
        return new CodecTarget<>(
                LockTableMachine.CHANGES,
                List.of(
                        new Change(Kind.TAKE, 3, "b", Place.NONE),
                        new Change(Kind.RELEASE, 1, "a", Place.NONE),
                        SETTLE,
                        new Change(Kind.DOWNGRADE, 2, "b", new Place(4, 3))),
                change -> apply(STATE, change));
    }

    /** Whole tables. */
    public static FuzzTarget states() {
        return new CodecTarget<>(
                LockTableMachine.STATES, List.of(STATE, withoutLost(STATE)), state -> apply(state, SETTLE));
    }

    private static void apply(final TableState state, final Change change) {
        CodecTarget.expectSendable(
                LockTableMachine.STATES,
                withoutLost(MACHINE.apply(state, change, STAYING, PLACE).state()));
    }

    private static TableState withoutLost(final TableState state) {
        return MACHINE.retain(state, new TreeSet<>(List.of(STAYING)), PLACE);
    }
}
