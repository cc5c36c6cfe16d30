/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.demo;

import io.totemic.ByteGroup;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.daemon.node.NodeTrace;
import io.totemic.daemon.node.RunningNode;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.ShutdownSignal;
import io.totemic.daemon.process.StartFailure;
import io.totemic.management.ManagementSettings;
import io.totemic.management.access.AccessSettings;
import io.totemic.node.Instrumentation;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendResult;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * A child of the demonstration: a node with one group member. It reads {@link DemoLine}s from standard input and writes
 * them to standard output. It stops at the end of its input, so it never outlives its parent.
 */
@Command(name = "demo-node", hidden = true, description = "A child of the demonstration.")
public final class DemoNodeCommand implements Callable<Integer> {

    private static final String GROUP = "demo";
    private static final Duration ASKED_AGAIN_AFTER = Duration.ofMillis(20);

    /** The parent enforces shorter limits. This one ends a child whose parent was killed. */
    private static final long ORPHAN_LIMIT_S = 600;

    private static final int ON_THEIR_WAY = 64;
    private static final long RETRY_PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(500);

    @Option(names = "--config", required = true, description = "The configuration.")
    private Path configFile;

    @Option(names = "--node-id", required = true, description = "Which node.")
    private long nodeId;

    @Option(names = "--http", required = true, description = "Where HTTP is served.")
    private String http;

    @Option(names = "--trace", description = "Append to this file what the node does and is told.")
    private Path traceFile;

    @Override
    public Integer call() throws Exception {
        final AtomicReference<RunningNode> running = new AtomicReference<>();
        final AtomicReference<NodeTrace> trace = new AtomicReference<>();
        final ShutdownSignal signal = ShutdownSignal.watch(() -> {
            final RunningNode node = running.get();
            if (node != null) {
                node.stop();
                trace.get().close();
            }
            return ExitStatus.OK;
        });
        try {
            final ClusterConfig config = ClusterConfig.load(configFile);
            NodeLogging.configure(config.logging(), System.err);
            final NodeId self = NodeId.of(nodeId);
            trace.set(NodeTrace.open(traceFile, self, config));
            running.set(RunningNode.start(
                    config,
                    self,
                    ManagementSettings.parse(http)
                            .withAccess(config.system().isKeeper() ? KeepersStory.access() : AccessSettings.READ_ONLY),
                    Instrumentation.NONE.withProbe(trace.get().probe())));
            tell(DemoLine.of(DemoLine.UP, running.get().httpUrl()));
            serve(running.get());
        } catch (final StartFailure failure) {
            System.err.println(failure.getMessage());
            signal.disarm();
            return failure.exitStatus();
        }
        running.get().stop();
        trace.get().close();
        signal.disarm();
        return ExitStatus.OK;
    }

    private static void serve(final RunningNode node)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        final ActorRef<DemoListener.Command> listener =
                node.system().systemActorOf(DemoListener.create(DemoNodeCommand::tell), "listener", Props.empty());
        final ActorRef<MemberEvent> events = node.system()
                .systemActorOf(
                        Behaviors.receiveMessage(event -> {
                            listener.tell(new DemoListener.Happened(event));
                            return Behaviors.same();
                        }),
                        "events",
                        Props.empty());
        final ByteGroup group =
                node.totemic().joinBytes(GROUP, events).toCompletableFuture().get(ORPHAN_LIMIT_S, TimeUnit.SECONDS);
        reportRing(node, listener);
        tell(DemoLine.of(DemoLine.JOINED));
        final BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            final DemoLine command = DemoLine.parse(line).orElse(DemoLine.of("NOTHING"));
            if (command.word().equals(DemoLine.WRITE)) {
                write(group, command.number(0), command.number(1), command.number(2));
            } else if (command.word().equals(DemoLine.REPORT)) {
                listener.tell(new DemoListener.Report(command.number(0), command.nodes(1)));
            }
        }
    }

    /** The member hears only of later rings, so the decision about quorum in its first one must be waited for. */
    private static void reportRing(final RunningNode node, final ActorRef<DemoListener.Command> listener) {
        node.totemic().view().thenAccept(view -> {
            if (view.verdict().state() == QuorumVerdict.State.PENDING) {
                node.system()
                        .scheduler()
                        .scheduleOnce(
                                ASKED_AGAIN_AFTER,
                                () -> reportRing(node, listener),
                                node.system().executionContext());
            } else {
                listener.tell(new DemoListener.Found(DemoListener.ring(
                        view.membership().installedRingId(),
                        view.membership().members(),
                        view.verdict(),
                        view.membership().members())));
            }
        });
    }

    /** Keeps several messages in flight, so that the node can pack them. Refused messages are sent again. */
    private static void write(final ByteGroup group, final int round, final int messages, final int pauseMicros)
            throws InterruptedException, ExecutionException, TimeoutException {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(ORPHAN_LIMIT_S);
        final ArrayDeque<Handed> handed = new ArrayDeque<>();
        for (int number = 1; number <= messages; number++) {
            handed.add(Handed.to(group, new DemoMessage(round, number)));
            if (pauseMicros > 0) {
                LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(pauseMicros));
            }
            while (handed.size() >= ON_THEIR_WAY) {
                handed.remove().untilAccepted(group, deadlineNs);
            }
        }
        while (!handed.isEmpty()) {
            handed.remove().untilAccepted(group, deadlineNs);
        }
        Handed.to(group, new DemoMessage(round, DemoMessage.END)).untilAccepted(group, deadlineNs);
        tell(DemoLine.of(DemoLine.SENT, round));
    }

    /** A message that was passed to the node, and its result. */
    private record Handed(DemoMessage message, CompletionStage<SendResult> result) {

        static Handed to(final ByteGroup group, final DemoMessage message) {
            return new Handed(message, group.offer(message.payload()));
        }

        void untilAccepted(final ByteGroup group, final long deadlineNs)
                throws InterruptedException, ExecutionException, TimeoutException {
            CompletionStage<SendResult> latest = result;
            while (true) {
                final SendResult outcome = latest.toCompletableFuture().get(ORPHAN_LIMIT_S, TimeUnit.SECONDS);
                if (outcome.isAccepted()) {
                    return;
                }
                if (!(outcome instanceof SendResult.TryAgain) || System.nanoTime() - deadlineNs > 0) {
                    throw new DemoFailure("message " + message + " was not accepted: " + outcome);
                }
                LockSupport.parkNanos(RETRY_PAUSE_NS);
                latest = group.offer(message.payload());
            }
        }
    }

    private static void tell(final DemoLine line) {
        synchronized (System.out) {
            System.out.println(line);
            System.out.flush();
        }
    }
}
