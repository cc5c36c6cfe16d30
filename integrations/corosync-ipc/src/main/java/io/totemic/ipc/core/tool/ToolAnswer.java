/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

/**
 * What a call of a tool prints, and how it ends.
 *
 * @param output text for standard output
 * @param errors text for standard error
 * @param status the exit status
 */
public record ToolAnswer(String output, String errors, int status) {

    /** A call that has worked. */
    public static ToolAnswer of(final String output) {
        return new ToolAnswer(output, "", 0);
    }

    /** A call that has failed with status 1. */
    public static ToolAnswer failed(final String errors) {
        return new ToolAnswer("", errors, 1);
    }
}
