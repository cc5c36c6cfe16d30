/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;

/**
 * A point in the user's code after which a fault can fall: the return from a method of Totemic, or the end of a step.
 *
 * @param step such as {@code actor /system/shop} or {@code thread main}, without numbers
 * @param call such as {@code put, called at Shop.java:12}; empty for the end of the step
 */
@InternalApi
public record Site(String step, String call) {

    public boolean isCall() {
        return !call.isEmpty();
    }

    /** The name of the method, or else of the step. It stays the same when the user edits the code. */
    public String name() {
        return isCall() ? call.substring(0, call.indexOf(',')) : step;
    }
}
