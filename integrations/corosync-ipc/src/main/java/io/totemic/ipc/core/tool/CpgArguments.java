/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import java.util.ArrayList;
import java.util.List;

/** Parses the command line of {@code corosync-cpgtool}. */
final class CpgArguments {

    private static final String LETTERS = "hd:ne";
    private static final String JSON = "--json";
    private static final String USAGE = """
            corosync-cpgtool [-d delimiter] [-e] [-n] [-h]

            A tool for displaying cpg groups and members.
            options:
            \t-d\tDelimiter between fields.
            \t-e\tDon't escape unprintable characters in group name.
            \t-n\tDisplay only all existing group names.
            \t--json\tGenerates JSON.
            \t-h\tDisplay this help.
            """;

    private String delimiter = "";
    private boolean isEscaped = true;
    private boolean isNamesOnly;

    CpgRequest parse(final List<String> arguments) {
        final List<String> letters = new ArrayList<>(arguments);
        final boolean isJson = letters.remove(JSON);
        for (final Options.Option option : Options.parse(CpgRequest.TOOL, LETTERS, List.of(), letters)) {
            switch (option.letter()) {
                case 'd' ->
                    delimiter = option.value()
                            .substring(0, Math.min(1, option.value().length()));
                case 'e' -> isEscaped = false;
                case 'n' -> isNamesOnly = true;
                case 'h' -> {
                    return new CpgRequest.Answered(ToolAnswer.of(USAGE));
                }
                case Options.INVALID -> {
                    return new CpgRequest.Answered(ToolAnswer.failed(option.value()));
                }
                default -> {
                    // Operands are ignored.
                }
            }
        }
        return new CpgRequest.Show(delimiter, isEscaped, isNamesOnly, isJson);
    }
}
