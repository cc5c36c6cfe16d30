/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.leader;

import io.totemic.Totemic;
import io.totemic.examples.ExampleSystem;
import io.totemic.lock.LeaderElection;
import io.totemic.replicated.Place;
import java.io.IOException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A candidate that works each second while it leads. A line of standard input makes it resign. */
public final class LeaderNode {

    private LeaderNode() {}

    /** Expects the number of the node. */
    public static void main(final String[] arguments) throws IOException {
        final ActorSystem<Void> system = ExampleSystem.start(Behaviors.empty(), "leader", arguments[0]);
        final LeaderElection election =
                LeaderElection.open(Totemic.get(system), "billing", new LeaderElection.Listener() {
                    @Override
                    public void onElected(final Place token) {
                        System.out.println("elected");
                    }

                    @Override
                    public void onDeposed() {
                        System.out.println("deposed");
                    }
                });
        ExampleSystem.eachSecond(
                system, () -> election.token().ifPresent(token -> System.out.println("billing with token " + token)));
        ExampleSystem.eachLine(system, line -> election.resign());
    }
}
