/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.idempotency;

import io.totemic.Totemic;
import io.totemic.examples.ExampleSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node that makes the payment on each line of standard input, {@code KEY AMOUNT}, unless it was made before. */
public final class PaymentsNode {

    private PaymentsNode() {}

    /** Expects the number of the node. */
    public static void main(final String[] arguments) throws IOException {
        final ActorSystem<Void> system = ExampleSystem.start(Behaviors.empty(), "idempotency", arguments[0]);
        final IdempotentRequests payments =
                new IdempotentRequests(Totemic.get(system), "payments", Duration.ofHours(24));
        ExampleSystem.eachLine(system, line -> {
            final String[] words = line.strip().split("\\s+", 2);
            if (words.length < 2) {
                System.out.println("enter a key and an amount, such as: order-17 250");
                return;
            }
            ExampleSystem.showFailure(payments.execute(words[0], words[1], () -> {
                        System.out.println("paying " + words[1]);
                        return CompletableFuture.completedFuture("paid by node " + arguments[0]);
                    })
                    .thenAccept(System.out::println));
        });
    }
}
