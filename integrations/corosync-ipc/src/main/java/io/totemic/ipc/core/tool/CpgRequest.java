/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import java.util.List;

/** What a call of {@code corosync-cpgtool} requests. Source: corosync-cpgtool(8). */
public sealed interface CpgRequest {

    /** Nothing that concerns a node: the help, or a mistake in the command line. */
    record Answered(ToolAnswer answer) implements CpgRequest {}

    /**
     * The groups.
     *
     * @param delimiter between fields, with one line for each member; empty for the format for people
     * @param isEscaped whether characters that cannot be printed are escaped
     * @param isNamesOnly whether only the names are wanted, not the members
     * @param isJson whether as JSON, to which the delimiter and the escapes do not apply
     */
    record Show(String delimiter, boolean isEscaped, boolean isNamesOnly, boolean isJson) implements CpgRequest {}

    /** Name of the tool. */
    String TOOL = "corosync-cpgtool";

    /** The request with these arguments. */
    static CpgRequest parse(final List<String> arguments) {
        return new CpgArguments().parse(arguments);
    }
}
