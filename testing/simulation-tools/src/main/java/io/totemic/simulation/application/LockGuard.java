/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.Optional;

/** A lock that an instance requests again and again, and keeps for a few pieces of work. */
final class LockGuard implements Guard {
    private static final Duration PATIENCE_MAX = Duration.ofSeconds(6);
    private static final Duration PAUSE_MAX = Duration.ofMillis(800);

    private final Stage stage;
    private final Instance instance;
    private final String key;
    private Optional<Grant> grant = Optional.empty();
    private Duration nextRequest = Duration.ZERO;
    private boolean isRequesting;
    private boolean isLost;

    LockGuard(final Stage stage, final Instance instance, final String key) {
        this.stage = stage;
        this.instance = instance;
        this.key = key;
    }

    @Override
    public Optional<Place> token() {
        return grant.filter(held -> held.isHeld().getAsBoolean()).map(Grant::token);
    }

    @Override
    public void onIdle() {
        if (isLost) {
            stage.findings().count("locks lost");
            release();
        }
        if (grant.isEmpty() && !isRequesting && stage.now().compareTo(nextRequest) >= 0) {
            isRequesting = true;
            nextRequest = stage.now().plus(stage.upTo(PAUSE_MAX));
            instance.await(
                    instance.acquire(key, stage.upTo(PATIENCE_MAX)),
                    this::onAnswer,
                    reason -> onAnswer(Optional.empty()));
        }
    }

    private void onAnswer(final Optional<Grant> answer) {
        isRequesting = false;
        grant = answer;
        answer.ifPresent(held -> held.lost().thenRun(() -> isLost |= grant.equals(answer)));
    }

    @Override
    public void onWorked() {
        if (stage.isDrawn(2)) {
            release();
        }
    }

    private void release() {
        final Optional<Grant> released = grant;
        grant = Optional.empty();
        isLost = false;
        released.ifPresent(held -> held.release().run());
    }
}
