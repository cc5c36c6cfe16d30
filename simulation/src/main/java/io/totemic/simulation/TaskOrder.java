/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import java.util.Comparator;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.RootActorPath;
import org.apache.pekko.dispatch.Mailbox;

/**
 * Orders the tasks that one step has created by the names of their actors.
 *
 * <p>Pekko notifies those who watch an actor of its end in an order that depends on hash codes of actors. These are
 * drawn from {@code ThreadLocalRandom}, whose numbers depend on the thread and cannot be derived from the seed. So the
 * order in which one step wakes several actors must not matter.
 */
final class TaskOrder implements Comparator<Runnable> {

    static final TaskOrder INSTANCE = new TaskOrder();

    private static final String MATERIALIZER = "StreamSupervisor-";

    private TaskOrder() {}

    @Override
    public int compare(final Runnable a, final Runnable b) {
        final ActorPath first = pathOf(a);
        final ActorPath second = pathOf(b);
        if (first == null || second == null) {
            // Other tasks come from the simulation itself, which always creates them in the same order.
            return Boolean.compare(first != null, second != null);
        }
        return compare(first, second);
    }

    /** As Pekko does, but for the materializers, whose numbers go on from run to run: 10 must come after 9. */
    private static int compare(final ActorPath first, final ActorPath second) {
        if (first instanceof RootActorPath || second instanceof RootActorPath) {
            return first.compareTo(second);
        }
        final boolean areNumbered =
                first.name().startsWith(MATERIALIZER) && second.name().startsWith(MATERIALIZER);
        final int byLength = areNumbered ? first.name().length() - second.name().length() : 0;
        final int byName = byLength != 0 ? byLength : first.name().compareTo(second.name());
        return byName != 0 ? byName : compare(first.parent(), second.parent());
    }

    private static ActorPath pathOf(final Runnable task) {
        return task instanceof Mailbox mailbox && mailbox.actor() != null
                ? mailbox.actor().self().path()
                : null;
    }
}
