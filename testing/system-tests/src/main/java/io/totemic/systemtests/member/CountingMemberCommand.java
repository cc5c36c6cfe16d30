/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.Totemic;
import io.totemic.TotemicSettings;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.ReadOrdered;
import io.totemic.systemtests.harness.Child;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * An application with a replica of a {@link BallastCounter}, and clients that count. SIGTERM ends it like any other
 * application, by Pekko's CoordinatedShutdown; so does the end of its input.
 */
@Command(name = "counting-member", hidden = true, description = "A child of a scenario.")
public final class CountingMemberCommand implements Callable<Integer> {

    private static final Duration READ_WITHIN = Duration.ofSeconds(10);

    @Option(names = "--config", required = true, description = "The configuration.")
    private Path configFile;

    @Option(names = "--node-id", required = true, description = "Which node.")
    private long nodeId;

    @Option(names = "--state-bytes", defaultValue = "0", description = "Length of the state.")
    private int stateBytes;

    @Option(names = "--clients", defaultValue = "1", description = "How many count.")
    private int clientCount;

    @Option(names = "--answers", required = true, description = "Where answers are appended.")
    private Path answersFile;

    @Option(names = "--rest-ms", defaultValue = "0", description = "How long clients rest after each answer.")
    private int restMs;

    @Option(names = "--duties", description = "Run a singleton and want a lock, and report when they are here.")
    private boolean hasDuties;

    private final List<ActorRef<CountingClient.Message>> clients = new ArrayList<>();
    private ActorSystem<ReplicatedStateMachine.Command<Long, Long, Long>> replica;

    @Override
    public Integer call() throws Exception {
        final ClusterConfig config = ClusterConfig.load(configFile);
        NodeLogging.configure(config.logging(), System.err);
        final BallastCounter machine = new BallastCounter(stateBytes);
        replica = ActorSystem.create(
                Behaviors.setup(context -> ReplicatedStateMachine.create(
                        Totemic.get(context.getSystem()), "count", machine, machine.settings())),
                "counting");
        final Totemic totemic = Totemic.get(replica);
        totemic.start(TotemicSettings.of(config, NodeId.of(nodeId)))
                .toCompletableFuture()
                .get();
        if (hasDuties) {
            replica.systemActorOf(Duties.create(totemic), "duties", Props.empty());
        }
        try (OutputStream answers = new FileOutputStream(answersFile.toFile(), true)) {
            for (int client = 1; client <= clientCount; client++) {
                clients.add(replica.systemActorOf(
                        CountingClient.create(replica, Duration.ofMillis(restMs), answer -> write(answer, answers)),
                        "client-" + client,
                        Props.empty()));
            }
            Child.obey(this::execute);
            replica.terminate();
            replica.getWhenTerminated().toCompletableFuture().get();
        }
        return 0;
    }

    private void execute(final String[] words) {
        switch (words[0]) {
            case "END-CLIENTS" -> {
                final AtomicInteger counting = new AtomicInteger(clients.size());
                clients.forEach(client -> client.tell(new CountingClient.End(() -> {
                    if (counting.decrementAndGet() == 0) {
                        Child.report("CLIENTS-ENDED");
                    }
                })));
            }
            case "READ" ->
                AskPattern.<ReplicatedStateMachine.Command<Long, Long, Long>, Answer<Long>>ask(
                                replica, ReadOrdered::new, READ_WITHIN, replica.scheduler())
                        .whenComplete((answer, failure) ->
                                Child.report("COUNT " + (answer instanceof Done<Long> done ? done.result() : -1)));
            default -> throw Child.unknown(words);
        }
    }

    /** In one system call: what was written is there even if the process is killed. */
    private static void write(final CountHistory.Entry answer, final OutputStream answers) {
        try {
            answers.write((answer.line() + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (final IOException failure) {
            throw new UncheckedIOException("an answer could not be written down", failure);
        }
    }
}
