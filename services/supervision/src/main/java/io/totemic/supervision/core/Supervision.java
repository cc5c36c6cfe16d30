/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision.core;

import io.totemic.protocol.Effects;
import io.totemic.supervision.core.SupervisionEffect.AskNode;
import io.totemic.supervision.core.SupervisionEffect.End;
import io.totemic.supervision.core.SupervisionEffect.GiveUp;
import io.totemic.supervision.core.SupervisionEffect.Kill;
import io.totemic.supervision.core.SupervisionEffect.Log;
import io.totemic.supervision.core.SupervisionEffect.Probe;
import io.totemic.supervision.core.SupervisionEffect.Start;
import io.totemic.supervision.core.SupervisionEffect.Warn;

/**
 * Decides when a command, or an actor, is started, warned and killed. There is at most one run at a time: the next one
 * starts only after {@link #onGone}.
 *
 * <p>Inputs only record what has happened. {@link #onTime} is called after each of them, and when {@link #nextNs} is
 * reached.
 *
 * <p>Not thread-safe.
 */
public final class Supervision {

    /** A time that does not come. */
    public static final long NEVER_NS = Long.MAX_VALUE;

    /** Processes that were started while the others were killed are killed after this time. */
    static final long KILL_AGAIN_NS = 50_000_000;

    private enum State {
        WAITING,
        RUNNING,
        STOPPING,
        ENDED
    }

    /** Why a run is over. */
    private enum Cause {
        ITSELF,
        HEALTH,
        QUORUM,
        SIGNAL
    }

    private final SupervisionSettings settings;
    private final RestartLimit restarts;
    private final HealthWatch health;
    private final LeaseWatch lease = new LeaseWatch();

    private State state = State.WAITING;

    // While waiting.
    private long startAtNs;
    private boolean isRestart;
    private String loggedReason;

    // While stopping.
    private Cause cause;
    private int status;
    private String ending;
    private long killAtNs;
    private boolean isKilled;

    /** A supervision that starts the command at the first {@link #onTime}, or as soon as there is quorum. */
    public Supervision(final SupervisionSettings settings) {
        this.settings = settings;
        restarts = new RestartLimit(settings);
        health = new HealthWatch(settings);
    }

    /** The node has answered a question that was sent at {@code askedNs}. */
    public void onQuorum(final QuorumAnswer answer, final long askedNs, final long nowNs) {
        lease.onAnswer(answer, askedNs, nowNs);
    }

    /** The command has given a sign of life. */
    public void onHeartbeat(final long nowNs) {
        health.onHeartbeat(nowNs);
    }

    /** The probe has ended. */
    public void onProbeEnded(final int probeStatus, final long nowNs) {
        health.onProbeEnded(probeStatus, nowNs);
    }

    /**
     * The command has ended. Other processes that it started may still run.
     *
     * @param commandStatus 0 if it has not failed
     * @param how the same in words, for example {@code ended with status 1}
     */
    public void onEnded(
            final int commandStatus, final String how, final long nowNs, final Effects<SupervisionEffect> out) {
        if (state == State.RUNNING) {
            status = commandStatus;
            ending = how;
            stop(Cause.ITSELF, nowNs, out);
        }
    }

    /** The command has ended, and so have all processes that it started. */
    public void onGone(final long nowNs, final Effects<SupervisionEffect> out) {
        if (state != State.STOPPING) {
            return;
        }
        switch (cause) {
            case ITSELF -> {
                final String ended = "the " + settings.subject() + " " + ending;
                if (settings.policy().allowsAfter(status != 0)) {
                    restart(ended, nowNs, out);
                } else {
                    out.add(new Log(ended + " and is not restarted"));
                    end(new End(status), out);
                }
            }
            case HEALTH -> restart("the unhealthy " + settings.subject() + " has ended", nowNs, out);
            case QUORUM -> {
                state = State.WAITING;
                startAtNs = nowNs;
            }
            case SIGNAL -> end(new End(0), out);
        }
    }

    private void restart(final String after, final long nowNs, final Effects<SupervisionEffect> out) {
        final long nextNs = settings.policy() == RestartPolicy.NEVER ? NEVER_NS : restarts.nextNs(nowNs);
        if (nextNs != NEVER_NS) {
            out.add(new Log(after + "; restart in " + HealthWatch.milliseconds(nextNs - nowNs)));
            state = State.WAITING;
            startAtNs = nextNs;
            isRestart = true;
            return;
        }
        out.add(new Log(
                settings.policy() == RestartPolicy.NEVER
                        ? after + " and is not restarted"
                        : after + "; giving up, because it was restarted " + settings.maxRestarts() + " times within "
                                + HealthWatch.milliseconds(settings.windowNs())));
        end(new GiveUp(), out);
    }

    private void end(final SupervisionEffect how, final Effects<SupervisionEffect> out) {
        state = State.ENDED;
        out.add(how);
    }

    /** The supervisor was told to end. */
    public void onSignal(final long nowNs, final Effects<SupervisionEffect> out) {
        switch (state) {
            case WAITING -> end(new End(0), out);
            case RUNNING -> {
                out.add(new Log("a signal ends the supervisor; stopping the " + settings.subject()));
                stop(Cause.SIGNAL, nowNs, out);
            }
            case STOPPING -> cause = Cause.SIGNAL;
            case ENDED -> {}
        }
    }

    private void stop(final Cause why, final long nowNs, final Effects<SupervisionEffect> out) {
        state = State.STOPPING;
        cause = why;
        killAtNs = nowNs + settings.graceNs();
        isKilled = false;
        out.add(new Warn());
    }

    /** Does what is due. */
    public void onTime(final long nowNs, final Effects<SupervisionEffect> out) {
        if (settings.isQuorumRequired() && state != State.ENDED && lease.isQuestionDue(nowNs)) {
            lease.onAsked();
            out.add(new AskNode());
        }
        switch (state) {
            case WAITING -> startIfAllowed(nowNs, out);
            case RUNNING -> check(nowNs, out);
            case STOPPING -> {
                if (nowNs >= killAtNs()) {
                    kill(nowNs, out);
                }
            }
            case ENDED -> {}
        }
    }

    private void startIfAllowed(final long nowNs, final Effects<SupervisionEffect> out) {
        if (nowNs < startAtNs) {
            return;
        }
        if (isQuorumMissing(nowNs)) {
            if (lease.reason() != null && !lease.reason().equals(loggedReason)) {
                loggedReason = lease.reason();
                out.add(new Log("waiting for quorum: " + loggedReason));
            }
            return;
        }
        if (isRestart) {
            restarts.onRestart(nowNs);
        }
        isRestart = false;
        loggedReason = null;
        state = State.RUNNING;
        health.onStart(nowNs);
        out.add(new Start());
    }

    private boolean isQuorumMissing(final long nowNs) {
        return settings.isQuorumRequired() && !lease.allowsRun(nowNs);
    }

    private void check(final long nowNs, final Effects<SupervisionEffect> out) {
        final String failure = health.failure(nowNs);
        if (isQuorumMissing(nowNs)) {
            loggedReason = lease.reason() == null ? "the lease of the node is running out" : lease.reason();
            out.add(new Log("stopping the " + settings.subject() + ", because quorum is not certain: " + loggedReason));
            stop(Cause.QUORUM, nowNs, out);
        } else if (failure != null) {
            out.add(new Log("stopping the " + settings.subject() + ", because it is unhealthy: " + failure));
            stop(Cause.HEALTH, nowNs, out);
        } else if (health.isProbeDue(nowNs)) {
            health.onProbeStarted(nowNs);
            out.add(new Probe());
        }
    }

    private long killAtNs() {
        // A process that outlives the first SIGKILL was started at the same moment, or waits for a device.
        return settings.isQuorumRequired() && !isKilled ? Math.min(killAtNs, lease.killAtNs()) : killAtNs;
    }

    private void kill(final long nowNs, final Effects<SupervisionEffect> out) {
        if (!isKilled) {
            out.add(new Log("killing what is left of the " + settings.subject() + ", because its time to end is over"));
        }
        isKilled = true;
        killAtNs = nowNs + KILL_AGAIN_NS;
        out.add(new Kill());
    }

    /** When {@link #onTime} is to be called again if there is no input before. */
    public long nextNs(final long nowNs) {
        final long askAtNs = settings.isQuorumRequired() ? lease.askAtNs() : NEVER_NS;
        return switch (state) {
            // After this time, only an answer of the node can start the command.
            case WAITING -> Math.min(askAtNs, nowNs < startAtNs ? startAtNs : NEVER_NS);
            case RUNNING ->
                Math.min(askAtNs, Math.min(health.nextNs(), settings.isQuorumRequired() ? lease.warnAtNs() : NEVER_NS));
            case STOPPING -> Math.min(askAtNs, killAtNs());
            case ENDED -> NEVER_NS;
        };
    }
}
