/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.singleton.core;

import io.totemic.protocol.Effects;

/**
 * The instance of a singleton on one node. It runs while the node has the lock, and never while an earlier instance of
 * this node is still running.
 *
 * <p>An instance that stops by itself releases the lock, so that another node can run one; this node requests the lock
 * again after a pause.
 *
 * <p>Not thread-safe; called only by the actor of the singleton.
 *
 * @param <T> tokens of grants
 */
public final class Instance<T> {

    private T grant;
    private boolean isRunning;
    private boolean isStopping;
    private boolean isHandingOver;

    /** Whether the instance runs, and has not been told to stop. */
    public boolean isRunning() {
        return isRunning && !isStopping;
    }

    /** This node has the lock. */
    public void onGranted(final T token, final Effects<InstanceEffect<T>> out) {
        grant = token;
        startIfFree(out);
    }

    /** Another node may have the lock. */
    public void onSuspended(final Effects<InstanceEffect<T>> out) {
        grant = null;
        stop(out);
    }

    /** Another node has the lock. */
    public void onLost(final Effects<InstanceEffect<T>> out) {
        grant = null;
        stop(out);
        if (!isHandingOver) {
            out.add(new InstanceEffect.Acquire<>());
        } else if (!isRunning) {
            out.add(new InstanceEffect.End<>());
        }
    }

    /** This node has released the lock. */
    public void onReleased(final Effects<InstanceEffect<T>> out) {
        grant = null;
        out.add(isHandingOver ? new InstanceEffect.End<>() : new InstanceEffect.AcquireLater<>());
    }

    /** Another node is to run the instance. */
    public void onHandOver(final Effects<InstanceEffect<T>> out) {
        if (isHandingOver) {
            return;
        }
        isHandingOver = true;
        if (isRunning) {
            stop(out);
        } else {
            out.add(new InstanceEffect.Release<>());
        }
    }

    /** The instance has ended. */
    public void onEnded(final Effects<InstanceEffect<T>> out) {
        final boolean wasReported = isStopping;
        isRunning = false;
        isStopping = false;
        if (isHandingOver || !wasReported) {
            grant = null;
            out.add(new InstanceEffect.Release<>());
        } else {
            startIfFree(out);
        }
    }

    private void startIfFree(final Effects<InstanceEffect<T>> out) {
        if (grant != null && !isRunning && !isHandingOver) {
            isRunning = true;
            out.add(new InstanceEffect.Start<>(grant));
        }
    }

    private void stop(final Effects<InstanceEffect<T>> out) {
        if (isRunning && !isStopping) {
            isStopping = true;
            out.add(new InstanceEffect.Stop<>());
        }
    }
}
