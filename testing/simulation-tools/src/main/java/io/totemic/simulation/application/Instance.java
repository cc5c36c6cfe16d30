/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.NamePrefix;
import io.totemic.PayloadCodec;
import io.totemic.lock.Election;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.SharedMap;
import io.totemic.protocol.NodeId;
import io.totemic.queue.WorkQueue;
import io.totemic.topic.Topic;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * One process of the application, on a node or as a client. It learns the results of its calls only in its own steps,
 * so a process that is paused or dead acts on none.
 */
abstract class Instance {
    private final Queue<Runnable> inbox = new ArrayDeque<>();
    private final String name;
    private final Findings findings;

    /** What it writes before each name: nothing, or the prefix, which must make no difference. */
    private final NamePrefix written;

    Instance(final String name, final Stage stage, final boolean writesFullNames) {
        written = writesFullNames ? stage.setup().prefix() : NamePrefix.NONE;
        this.name = name;
        findings = stage.findings();
    }

    /** A name as this instance writes it. */
    final String spell(final String given) {
        return written.resolve(given);
    }

    abstract boolean isAlive();

    /** Whether it is alive and not paused. */
    abstract boolean isRunning();

    /** The node that makes its calls at the moment. */
    abstract Optional<NodeId> node();

    /** Requests an exclusive lock. Completes with nothing if that is not granted. */
    abstract CompletionStage<Optional<Grant>> acquire(String key, Duration patience);

    abstract Election election(String electionName);

    /** The durable map of this name, which is opened anew once it has been destroyed. */
    abstract SharedMap<String, String> map(String mapName);

    abstract WorkQueue<String> queue(String queueName);

    abstract WorkQueue<String> queue(String queueName, PayloadCodec<String> codec);

    abstract Topic<String> topic(String topicName);

    /** Runs the task in the next step of this process. */
    final void soon(final Runnable task) {
        inbox.add(task);
    }

    /** Passes on the result of a call, or the reason for which it was not done. */
    final <T> void await(final CompletionStage<T> call, final Consumer<T> onDone, final Consumer<Reason> onNotDone) {
        call.whenComplete((result, failure) -> soon(() -> {
            if (failure == null) {
                onDone.accept(result);
            } else {
                onNotDone.accept(reasonOf(failure));
            }
        }));
    }

    private Reason reasonOf(final Throwable failure) {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof CancellationException && !isAlive()) {
            return Reason.UNKNOWN;
        }
        findings.check(cause instanceof NotDoneException, () -> "Answers: a call of " + name + " ends with " + cause);
        final Reason reason = ((NotDoneException) cause).reason();
        findings.count("calls " + reason);
        return reason;
    }

    final void takeResults() {
        while (!inbox.isEmpty()) {
            inbox.remove().run();
        }
    }

    @Override
    public final String toString() {
        return name;
    }
}
