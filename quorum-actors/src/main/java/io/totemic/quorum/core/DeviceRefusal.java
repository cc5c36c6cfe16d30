/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

/** Why a call of a quorum device was refused. */
public enum DeviceRefusal {
    NOT_CONFIGURED("quorum.device is not configured"),
    ALREADY_REGISTERED("another quorum device is already registered on this node"),
    NOT_REGISTERED("no quorum device is registered on this node"),
    WRONG_NAME("the quorum device of this node has another name"),
    WRONG_RING("the ring has changed");

    private final String sentence;

    DeviceRefusal(final String sentence) {
        this.sentence = sentence;
    }

    public String sentence() {
        return sentence;
    }
}
