/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.data.Bytes;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.JobEnd;
import io.totemic.queue.data.NewJob;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.Place;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A worker with one slot beside a state to which its commands are applied at once. */
final class WorkerTest implements Worker.Effects {

    private static final GroupMember SELF = new GroupMember(NodeId.of(1), 1);

    private final Worker worker = new Worker(1, 1, ConsumerTerms.of(new RetryPolicy(1, 5, 0, 0)), this);
    private final Deque<QueueCommand> sent = new ArrayDeque<>();
    private final List<String> told = new ArrayList<>();
    private QueueState state = QueueState.EMPTY;
    private JobClaim running;
    private long index;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        one job at a time                      | a b done               | a1 b1       | b
        a failure counts                       | a fail done            | a1 a2       | ''
        a hung handler keeps its slot          | a b tick tick tick     | a1 lost     | a b
        a late return acknowledges nothing     | a tick tick tick done  | a1 lost a2  | a
        nor does one after a supposed loss     | a cut done             | a1 lost a1  | a
        whole work counts after a supposed loss | a cut whole           | a1 lost     | ''
        and after a real one                   | a tick tick tick whole | a1 lost     | ''
        a cancelled job keeps its slot         | a b cancel             | a1 lost     | b
        a closed worker finishes its job       | a b close done         | a1 over     | b
        a worker that was dropped offers again | drop a                 | a1          | a
        """)
    void shouldFollowItsTable(final String name, final String events, final String effects, final String left) {
        for (final String event : events.split(" ", -1)) {
            converse();
            switch (event) {
                case "done" -> worker.onHandled(running, JobEnd.of(Ending.DONE, ""));
                case "whole" -> worker.onHandled(running, JobEnd.WHOLE);

                case "fail" -> worker.onHandled(running, JobEnd.of(Ending.FAILED, ""));
                case "cut" -> worker.onCutOff();
                case "close" -> worker.close();
                case "tick" -> apply(new QueueCommand.Tick(state.tick() + 1));
                case "cancel" -> apply(new QueueCommand.Cancel(running.id()));
                case "drop" -> apply(new QueueCommand.Withdraw(1));
                default ->
                    apply(new QueueCommand.Put(
                            new NewJob(event, Bytes.of(new byte[0]), 0, null, null), Long.MAX_VALUE, 0, 0));
            }
        }
        converse();

        assertThat(String.join(" ", told) + (worker.isOver() ? " over" : ""))
                .as(name)
                .isEqualTo(effects);
        assertThat(String.join(" ", state.jobs().byId().keySet())).isEqualTo(left);
    }

    @BeforeEach
    void holdRound() {
        final Transition round = new Transition(state, new Place(1, ++index));
        round.retain(Set.of(SELF), true, true);
        state = round.finish();
    }

    private void converse() {
        for (worker.onState(state, SELF); !sent.isEmpty(); worker.onState(state, SELF)) {
            apply(sent.element());
            if (sent.remove() instanceof QueueCommand.Settle settle) {
                worker.onSettled(settle.settlements().get(0).claim());
            } else {
                worker.onAnnounced();
            }
        }
    }

    private void apply(final QueueCommand command) {
        final Transition step = new Transition(state, new Place(1, ++index));
        step.apply(command, SELF);
        state = step.finish();
    }

    @Override
    public void start(final StoredJob job) {
        running = job.claim();
        told.add(job.id() + job.attempts());
    }

    @Override
    public void lose(final JobClaim claim) {
        told.add("lost");
    }

    @Override
    public void settle(final QueueCommand.Settlement settlement) {
        sent.add(new QueueCommand.Settle(List.of(settlement)));
    }

    @Override
    public void announce(final QueueCommand command) {
        sent.add(command);
    }
}
