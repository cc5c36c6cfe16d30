/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

/**
 * Tells an outage of something that all handlers need from bad jobs: many different jobs fail, and none succeeds.
 * Source: {@code docs/decisions/0148-an-outage-is-not-a-bad-job.md}.
 *
 * @param failedJobs how many jobs have failed for the first time since the last success
 */
public record Outage(int failedJobs) {

    public static final Outage NONE = new Outage(0);

    private static final int ON_FROM = 10;

    public boolean isOn() {
        return failedJobs >= ON_FROM;
    }

    Outage afterFailure() {
        return new Outage(Math.min(failedJobs + 1, ON_FROM));
    }
}
