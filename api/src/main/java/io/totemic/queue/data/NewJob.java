/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.data;

import io.totemic.map.data.Bytes;
import io.totemic.map.data.Message;

/**
 * A job as its producer describes it.
 *
 * @param id null if the queue is to choose one
 * @param delayS for so many seconds the job is not ready
 * @param atMs null, or the instant before which the job is not ready
 * @param schedule null unless the job is repeated
 * @param replaces whether it takes the place of a job with its id
 * @param context text for the handler, such as the trace of the producer; may be empty
 */
public record NewJob(String id, Bytes value, int delayS, Long atMs, String schedule, boolean replaces, String context) {

    public static final int CONTEXT_MAX = 512;

    public static final int VALUE_BYTES_MAX = 1024 * 1024;
    public static final int TEXT_MAX = 200;

    /** The ids that the queue chooses begin with this. */
    public static final String OWN = ":";

    /** The id of the dead copy of a repeated job begins with this. */
    public static final String FAILED = OWN + "failed:";

    public NewJob {
        if (id != null && (id.isEmpty() || id.length() > TEXT_MAX || id.startsWith(OWN))) {
            throw new IllegalArgumentException(
                    "the id of a job must have 1 to " + TEXT_MAX + " characters, and not begin with " + OWN);
        }
        if (value == null || value.length() > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException("a job must have a value of at most " + VALUE_BYTES_MAX + " bytes");
        }
        if (delayS < 0 || (delayS > 0 ? 1 : 0) + (atMs == null ? 0 : 1) + (schedule == null ? 0 : 1) > 1) {
            throw new IllegalArgumentException(
                    "a job can have only one of a positive delay, an instant and a schedule");
        }
        if (replaces && (id == null || schedule != null)) {
            throw new IllegalArgumentException("a job that replaces another needs an id, and cannot be repeated");
        }
        if (context.length() > CONTEXT_MAX) {
            throw new IllegalArgumentException("the context of a job can have at most " + CONTEXT_MAX + " characters");
        }
        if (schedule != null && (id == null || schedule.length() > TEXT_MAX)) {
            throw new IllegalArgumentException(
                    "a repeated job needs an id, and a schedule of at most " + TEXT_MAX + " characters");
        }
    }

    /** A job that replaces none, and has no context. */
    public NewJob(final String id, final Bytes value, final int delayS, final Long atMs, final String schedule) {
        this(id, value, delayS, atMs, schedule, false, "");
    }

    /** The job that a transaction has put. */
    public static NewJob of(final Message message) {
        return new NewJob(
                message.key(), message.value(), message.delayS(), message.atMs(), null, false, message.context());
    }

    /** For a job that is not repeated, and replaces none. */
    public Message toMessage(final String queue) {
        return new Message(Message.Kind.JOB, queue, id, value, delayS, atMs, context);
    }

    /** The part that the first edition of the rules knows. */
    public NewJob basic() {
        return new NewJob(id, value, delayS, atMs, schedule);
    }

    public NewJob withContext(final String text) {
        return new NewJob(id, value, delayS, atMs, schedule, replaces, text);
    }

    /** As much of an error as a job keeps. */
    public static String shortened(final String error) {
        return shortened(error, TEXT_MAX);
    }

    /** At most so many characters, without half of a pair. */
    public static String shortened(final String error, final int most) {
        if (error.length() <= most) {
            return error;
        }
        return error.substring(0, Character.isHighSurrogate(error.charAt(most - 1)) ? most - 1 : most);
    }
}
