/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

/**
 * A job or an event that a write hands to its map, which passes it on.
 *
 * @param recipient the name of the queue or topic
 * @param key the key of an event, or the id of a job; null for a job whose queue chooses one
 * @param delayS this and the other two fields are those of a job
 * @param atMs null unless the job is due at an instant
 */
public record Message(Kind kind, String recipient, String key, Bytes value, int delayS, Long atMs, String context) {

    /** About the memory that a message needs beside its texts and its value. */
    private static final int OVERHEAD_BYTES = 300;

    /** Stored as its position, so a new one comes last. */
    public enum Kind {
        JOB("totemic.queue/"),
        EVENT("totemic.topic/");

        private final String groupPrefix;

        Kind(final String groupPrefix) {
            this.groupPrefix = groupPrefix;
        }
    }

    public static Message event(final String topic, final String key, final Bytes value) {
        return new Message(Kind.EVENT, topic, key, value, 0, null, "");
    }

    /** The group of the replicas of the recipient. */
    public String group() {
        return kind.groupPrefix + recipient;
    }

    /** What it counts towards the size of its map. All builds must get the same number. */
    public long bytes() {
        return OVERHEAD_BYTES
                + value.length()
                + 2L * (recipient.length() + (key == null ? 0 : key.length()) + context.length());
    }
}
