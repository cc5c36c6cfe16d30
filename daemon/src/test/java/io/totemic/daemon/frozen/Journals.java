/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.frozen;

import static io.totemic.daemon.frozen.Contents.join;
import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.PayloadCodec;
import io.totemic.Totemic;
import io.totemic.daemon.frozen.Stored.Journal;
import io.totemic.replicated.ExactlyOnce;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicationSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.japi.function.Function;

/** The replicas of the two frozen state machines on one node. */
record Journals(Totemic totemic, List<ActorRef<Command<String, String, String>>> replicas) {

    static Journals open(final Totemic totemic) {
        final PayloadCodec<String> text = totemic.codecOf(String.class);
        final var settings = ReplicationSettings.of(text, text).durable();
        return new Journals(
                totemic,
                List.of(
                        totemic.spawn(ReplicatedStateMachine.create(totemic, "journal", new Journal(), settings), "j"),
                        totemic.spawn(ExactlyOnce.create(totemic, "once", new Journal(), settings, text), "o")));
    }

    void assertLines(final List<String> lines) {
        for (final var replica : replicas) {
            final AtomicReference<Answer<String>> answer = new AtomicReference<>();
            awaitUntil(() -> {
                answer.set(ask(replica, ReplicatedStateMachine.ReadOrdered::new));
                return answer.get() instanceof Done;
            });
            assertThat(((Done<String>) answer.get()).result()).isEqualTo(String.join(";", lines) + ";");
        }
    }

    void append(final String line) {
        for (final var replica : replicas) {
            assertThat(ask(replica, to -> new ReplicatedStateMachine.Execute<>(line, to)))
                    .isInstanceOf(Done.class);
        }
    }

    private Answer<String> ask(
            final ActorRef<Command<String, String, String>> replica,
            final Function<ActorRef<Answer<String>>, Command<String, String, String>> question) {
        return join(AskPattern.ask(
                replica, question, Duration.ofSeconds(60), totemic.system().scheduler()));
    }
}
