/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.keeper;

import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.memory.StateBudget;
import io.totemic.spi.Keeping;
import java.time.Duration;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A daemon that is no keeper. It joins a group, so that a new state which waits for it can name the remedy.
 * It joins only when its ring has replicas, because the tools of other clusters should list no group of Totemic's.
 */
@InternalApi
public final class Voter {

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private enum Command {
        LOOK,
        NO_REPLICAS,
        REPLICAS,
        NODE_ENDED
    }

    private Voter() {}

    /** For a node that never opens a state. */
    public static void start(final TotemicNode node) {
        node.services().spawn(create(node), "totemic-voter").tell(Command.NO_REPLICAS);
    }

    private static Behavior<Command> create(final TotemicNode node) {
        return Behaviors.withTimers(timers -> Behaviors.receive((context, command) -> switch (command) {
            case LOOK -> {
                context.pipeToSelf(
                        node.groups(),
                        (groups, failure) -> failure == null ? findingIn(groups.keySet()) : Command.NODE_ENDED);
                yield Behaviors.same();
            }
            case NO_REPLICAS -> {
                timers.startSingleTimer(Command.LOOK, INTERVAL);
                yield Behaviors.same();
            }
            case REPLICAS -> {
                node.joinForProcess(Keeping.VOTERS, 0, events -> {}, null, 0);
                yield Behaviors.stopped();
            }
            case NODE_ENDED -> Behaviors.stopped();
        }));
    }

    /** Each node with a replica and a budget is in the group of budgets. */
    private static Command findingIn(final Set<String> groups) {
        return groups.contains(StateBudget.GROUP) ? Command.REPLICAS : Command.NO_REPLICAS;
    }
}
