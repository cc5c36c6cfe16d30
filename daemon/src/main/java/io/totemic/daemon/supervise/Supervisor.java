/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import io.totemic.daemon.process.ExitStatus;
import io.totemic.protocol.Effects;
import io.totemic.supervision.core.Supervision;
import io.totemic.supervision.core.SupervisionEffect;
import io.totemic.supervision.core.SupervisionSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/**
 * Runs a command as {@link Supervision} decides. One thread does everything; the others put their news into its queue.
 */
final class Supervisor {
    private static final int UNAVAILABLE = 69;

    /** How often ended processes are looked for while the command is being stopped. */
    private static final long STOPPING_LOOK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The same while it runs. Only orphans that it has left are found then. */
    private static final long RUNNING_LOOK_NS = TimeUnit.SECONDS.toNanos(5);

    /** The other signals end the supervisor. */
    private static final Set<PassedSignal> PASSED =
            EnumSet.complementOf(EnumSet.of(PassedSignal.HUP, PassedSignal.INT, PassedSignal.TERM));

    private final List<String> command;
    private final String probeScript;
    private final QuorumClient node;
    private final PrintWriter log;
    private final Supervision core;
    private final SupervisionSettings settings;
    private final Effects<SupervisionEffect> effects = new Effects<>();
    private final BlockingQueue<Runnable> news = new LinkedBlockingQueue<>();
    private final CompletableFuture<Integer> end = new CompletableFuture<>();
    private final long originNs = System.nanoTime();

    private ProcessTree tree;
    private Guard guard;
    private Path heartbeats;
    private Caller caller;
    private Child run;
    private boolean hasRunEnded;
    private long lookAtNs = Supervision.NEVER_NS;
    private Integer status;

    /**
     * @param probeScript for sh; null if there is no probe
     * @param node null if quorum is not required
     */
    Supervisor(
            final SupervisionSettings settings,
            final List<String> command,
            final String probeScript,
            final QuorumClient node,
            final PrintWriter log) {
        this.settings = settings;
        this.command = command;
        this.probeScript = probeScript;
        this.node = node;
        this.log = log;
        core = new Supervision(settings);
    }

    /** Returns the exit status when the supervision has ended. No process of the command is left then. */
    int run() throws IOException, InterruptedException {
        try {
            try {
                guard = Guard.start("supervise");
            } catch (final IllegalStateException unfit) {
                log.println("totemic supervise: " + unfit.getMessage());
                return UNAVAILABLE;
            }
            try {
                supervise(guard.directory());
            } finally {
                guard.end();
            }
            end.complete(status);
            return status;
        } finally {
            // After a failure, whoever waits in stop() must not wait forever.
            end.complete(ExitStatus.FATAL);
        }
    }

    /** Stops the command and returns the exit status when that is done. Called by any other thread. */
    int stop() {
        news.add(() -> core.onSignal(nowNs(), effects));
        return end.join();
    }

    private void pass(final PassedSignal signal) {
        news.add(() -> Optional.ofNullable(run).ifPresent(child -> child.pass(signal)));
    }

    private long nowNs() {
        return System.nanoTime() - originNs;
    }

    private void supervise(final Path directory) throws IOException, InterruptedException {
        caller = Caller.read().withoutInput();
        if (settings.heartbeatNs() > 0) {
            heartbeats = HeartbeatPipe.open(directory, () -> news.add(() -> core.onHeartbeat(nowNs())));
        }
        PASSED.forEach(signal -> signal.watch(caller, this::pass));
        tree = new ProcessTree(guard);
        try {
            advance();
            while (status == null) {
                final long nowNs = nowNs();
                final long waitNs = Math.min(core.nextNs(nowNs), lookAtNs) - nowNs;
                final Runnable next = news.poll(waitNs, TimeUnit.NANOSECONDS);
                if (next != null) {
                    next.run();
                }
                look();
                advance();
            }
        } finally {
            while (!tree.living().isEmpty()) {
                tree.kill();
                TimeUnit.NANOSECONDS.sleep(STOPPING_LOOK_NS);
            }
        }
    }

    /** Looks whether processes have ended of which the JVM gets no news. */
    private void look() throws IOException {
        if (run == null || (!hasRunEnded && nowNs() < lookAtNs)) {
            return;
        }
        final boolean isGone = tree.living().isEmpty();
        if (hasRunEnded && isGone) {
            run = null;
            lookAtNs = Supervision.NEVER_NS;
            guard.protect("");
            core.onGone(nowNs(), effects);
        } else {
            lookAtNs = nowNs() + (hasRunEnded ? STOPPING_LOOK_NS : RUNNING_LOOK_NS);
        }
    }

    private void advance() throws IOException {
        core.onTime(nowNs(), effects);
        final List<SupervisionEffect> requested = effects.asList();
        effects.clear();
        for (final SupervisionEffect effect : requested) {
            apply(effect);
        }
    }

    private void apply(final SupervisionEffect effect) throws IOException {
        if (effect instanceof SupervisionEffect.Start) {
            start();
        } else if (effect instanceof SupervisionEffect.Warn) {
            tree.warn();
        } else if (effect instanceof SupervisionEffect.Kill) {
            tree.kill();
        } else if (effect instanceof SupervisionEffect.Probe) {
            probe();
        } else if (effect instanceof SupervisionEffect.AskNode) {
            final long askedNs = nowNs();
            node.ask().thenAccept(answer -> news.add(() -> core.onQuorum(answer, askedNs, nowNs())));
        } else if (effect instanceof SupervisionEffect.Log line) {
            tell(line.line());
        } else if (effect instanceof SupervisionEffect.End ended) {
            status = ended.status();
        } else if (effect instanceof SupervisionEffect.GiveUp) {
            status = ExitStatus.FATAL;
        }
    }

    private void tell(final String line) {
        log.println("totemic supervise: " + line);
    }

    private void start() throws IOException {
        final Child started = tree.startGuarded(
                Caller.bytesOf(command),
                heartbeats == null ? caller : caller.with(HeartbeatPipe.VARIABLE, heartbeats.toString()));
        run = started;
        hasRunEnded = false;
        lookAtNs = nowNs() + RUNNING_LOOK_NS;
        tell("started " + command.get(0) + " as process " + started.pid());
        whenEnded(started, exitValue -> {
            hasRunEnded = true;
            core.onEnded(exitValue, "ended with status " + exitValue, nowNs(), effects);
        });
    }

    private void probe() throws IOException {
        final Child ofRun = run;
        whenEnded(tree.startScript(probeScript, caller), exitValue -> {
            // The probe of an earlier run says nothing about this one.
            if (ofRun.equals(run)) {
                core.onProbeEnded(exitValue, nowNs());
            }
        });
    }

    private void whenEnded(final Child child, final IntConsumer then) {
        final var _ = child.status().thenAccept(exitValue -> news.add(() -> then.accept(exitValue)));
    }
}
