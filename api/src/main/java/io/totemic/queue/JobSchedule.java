/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import java.time.Instant;
import java.util.Optional;

/**
 * A repeated job, as {@link WorkQueue#schedules} lists it.
 *
 * @param schedule such as {@code every PT1M} or {@code cron Europe/Berlin 0 6 * * *}
 * @param nextRun when the next run is due, or when the one that waits or is under way was due. Empty if the job is
 *     suspended, because no running instance declares it. Also empty if the node cannot follow the schedule, as with a
 *     time zone that its JVM does not know
 */
public record JobSchedule(String id, String schedule, Optional<Instant> nextRun) {}
