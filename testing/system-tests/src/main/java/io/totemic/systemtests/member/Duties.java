/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.TotemicNode;
import io.totemic.lock.LockTable;
import io.totemic.singleton.ClusterSingleton;
import io.totemic.systemtests.harness.Child;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * What only one node has at a time: a singleton and a lock. Reports when this node gets and loses them, by the clock
 * that all processes of a host share.
 */
public final class Duties {

    /** A word of reports. */
    public static final String SINGLETON = "SINGLETON";
    /** A word of reports. */
    public static final String LOCK = "LOCK";
    /** This node has it from now on. */
    public static final String HERE = "HERE";

    static final String GONE = "GONE";

    private Duties() {}

    static Behavior<Void> create(final TotemicNode node) {
        return Behaviors.setup(context -> {
            context.spawn(ClusterSingleton.create(node, "duty", Duties::instance), "singleton");
            final ActorRef<LockTable.Command> lock = context.spawn(LockTable.create(node, "duty"), "lock");
            context.spawn(owner(lock), "owner");
            return Behaviors.empty();
        });
    }

    private static Behavior<Object> instance() {
        return Behaviors.setup(context -> {
            tell(SINGLETON, HERE);
            return Behaviors.receive(Object.class)
                    .onSignal(PostStop.class, signal -> {
                        tell(SINGLETON, GONE);
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    private static Behavior<LockTable.Event> owner(final ActorRef<LockTable.Command> lock) {
        return Behaviors.setup(context -> {
            lock.tell(new LockTable.Acquire("duty", LockTable.Mode.EXCLUSIVE, context.getSelf()));
            return Behaviors.receiveMessage(event -> {
                if (!(event instanceof LockTable.Wanted)) {
                    tell(LOCK, event instanceof LockTable.Granted ? HERE : GONE);
                }
                if (event instanceof LockTable.Lost) {
                    lock.tell(new LockTable.Acquire("duty", LockTable.Mode.EXCLUSIVE, context.getSelf()));
                }
                return Behaviors.same();
            });
        });
    }

    private static void tell(final String duty, final String what) {
        Child.report(duty + " " + what + " " + System.nanoTime());
    }
}
