/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.ratelimit;

import io.totemic.Totemic;
import io.totemic.examples.ExampleSystem;
import java.io.IOException;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node that takes each line of standard input for a request of the client with that name: three in ten seconds. */
public final class RateLimitNode {

    private RateLimitNode() {}

    /** Expects the number of the node. */
    public static void main(final String[] arguments) throws IOException {
        final ActorSystem<Void> system = ExampleSystem.start(Behaviors.empty(), "ratelimit", arguments[0]);
        final RateLimit limit = new RateLimit(Totemic.get(system), "logins", 3, Duration.ofSeconds(10));
        ExampleSystem.eachLine(
                system,
                client -> ExampleSystem.showFailure(limit.tryAcquire(client)
                        .thenAccept(
                                isAdmitted -> System.out.println(client + (isAdmitted ? ": admitted" : ": refused")))));
    }
}
