/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.TotemicNode;
import io.totemic.lock.DistributedLock;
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
@SuppressWarnings("deprecation") // the single lock must keep working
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
            final ActorRef<DistributedLock.Command> lock = context.spawn(DistributedLock.create(node, "duty"), "lock");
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

    private static Behavior<DistributedLock.Event> owner(final ActorRef<DistributedLock.Command> lock) {
        return Behaviors.setup(context -> {
            lock.tell(new DistributedLock.Acquire(context.getSelf()));
            return Behaviors.receiveMessage(event -> {
                tell(LOCK, event instanceof DistributedLock.Granted ? HERE : GONE);
                if (event instanceof DistributedLock.Lost) {
                    lock.tell(new DistributedLock.Acquire(context.getSelf()));
                }
                return Behaviors.same();
            });
        });
    }

    private static void tell(final String duty, final String what) {
        Child.report(duty + " " + what + " " + System.nanoTime());
    }
}
