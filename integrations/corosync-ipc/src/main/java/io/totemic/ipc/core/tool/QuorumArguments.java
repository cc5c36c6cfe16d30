/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;

/** Parses the command line of {@code corosync-quorumtool}. */
final class QuorumArguments {

    private static final String LETTERS = "slmapv:n:e:Hio:fhV";
    private static final String JSON = "--json";
    private static final String USAGE = """
            usage:\s
            corosync-quorumtool <options>

              options:

              -s             show quorum status
              -m             constantly monitor quorum status
              -l             list nodes
              -a             show all names or addresses for each node
              -p             when used with -s or -l, generates machine parsable output
              --json         when used with -s or -l, generates JSON
              -v <votes>     change the number of votes for a node (*)
              -n <nodeid>    optional nodeid of node for -v
              -e <expected>  change expected votes for the cluster (*)
              -H             show nodeids in hexadecimal rather than decimal
              -i             show node IP addresses instead of the resolved name
              -o <a|n|i>     order by [a] IP address (default), [n] name, [i] nodeid
              -f             forcefully unregister a quorum device *DANGEROUS* (*)
              -h             show this help text
              -V             show version and exit

              (*) Starred items only work if votequorum is the quorum provider for corosync

            """;

    private char action = 's';
    private int votes;
    private int nodeId;
    private boolean isParsable;
    private boolean isHexadecimal;
    private boolean isNumeric;
    private boolean isByName;

    QuorumRequest parse(final List<String> arguments) {
        final List<String> letters = new ArrayList<>(arguments);
        final boolean isJson = letters.removeIf(JSON::equals);
        for (final Options.Option option : Options.parse(QuorumRequest.TOOL, LETTERS, List.of(), letters)) {
            final ToolAnswer answer = take(option);
            if (answer != null) {
                return new QuorumRequest.Answered(answer);
            }
        }
        final QuorumRequest.Show show = new QuorumRequest.Show(
                action != 'l', new QuorumFormat(isJson, isParsable, isHexadecimal, isNumeric, isByName));
        return switch (action) {
            case 'v' -> new QuorumRequest.SetVotes(nodeId, votes);
            case 'e' -> new QuorumRequest.SetExpectedVotes(votes);
            case 'f' -> new QuorumRequest.UnregisterDevice();
            case 'm' -> new QuorumRequest.Monitor(show);
            default -> show;
        };
    }

    /** Applies an option. Returns the answer if the option ends the call, otherwise null. */
    private ToolAnswer take(final Options.Option option) {
        switch (option.letter()) {
            case 's', 'l', 'f', 'm' -> action = option.letter();
            case 'v' -> {
                action = 'v';
                votes = (int) Numbers.within(option.value(), 0, Integer.MAX_VALUE);
                if (votes < 0) {
                    return ToolAnswer.failed("New votes value was not valid, try a positive number or zero\n");
                }
            }
            case 'e' -> {
                action = 'e';
                votes = (int) Numbers.within(option.value(), 1, Integer.MAX_VALUE);
                if (votes < 0) {
                    return ToolAnswer.failed("New expected votes value was not valid, try a positive number\n");
                }
            }
            case 'n' -> {
                final long unsigned = Numbers.within(option.value(), 1, NodeId.MAX);
                if (unsigned < 0) {
                    return ToolAnswer.failed("The nodeid was not valid, try a positive number\n");
                }
                nodeId = (int) unsigned;
            }
            case 'p' -> isParsable = true;
            case 'H' -> isHexadecimal = true;
            case 'i' -> isNumeric = true;
            case 'o' -> {
                if (!List.of("a", "i", "n").contains(option.value())) {
                    return ToolAnswer.failed(
                            "Invalid ordering option. valid orders are a(address), i(node ID) or n(name)\n");
                }
                isByName = option.value().equals("n");
            }

            case 'h' -> {
                return ToolAnswer.of(USAGE);
            }
            case 'V' -> {
                return ToolAnswer.of(QuorumRequest.TOOL + " of Totemic\n");
            }
            case Options.INVALID -> {
                return new ToolAnswer(USAGE, option.value(), 1);
            }
            default -> {
                // -a: only the address on the lowest link is shown. Operands are ignored.
            }
        }
        return null;
    }
}
