/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.ipc.core.tool.CmapRequest.Action;
import java.util.ArrayList;
import java.util.List;

/** Parses the command line of {@code corosync-cmapctl}. */
final class CmapArguments {

    private static final String LETTERS = "m:hqgsdDtTbp:C:";
    private static final String JSON = "--json";
    private static final List<String> COUNTERS = List.of("knet", "totem", "ipc", "schedmiss", "all");
    private static final String USAGE = """

            usage:  corosync-cmapctl [-b] [-DdghsqTCt] [-p filename] [-m map] [params...]

                -b show binary values

                --json generates JSON when used to display or track keys

                -m select map to use
                      The  default  map is 'icmap' which contains configuration information and some \
            runtime variables used by corosync.\s
                      A 'stats' map is also available which displays network statistics - in great detail \
            when knet is used as the transport.
            Set key:
                corosync-cmapctl -s key_name type value

                where type is one of ([i|u][8|16|32|64] | flt | dbl | str | bin)
                for bin, value is file name (or - for stdin)

                map can be either 'icmap' (the default) which contains corosync
                configuration information, or 'stats' which contains statistics
                about the networking and IPC traffic in some detail.

            Clear stats:
                corosync-cmapctl -C [knet|ipc|totem|schedmiss|all]
                The 'stats' map is implied

            Load settings from a file:
                corosync-cmapctl -p filename

                the format of the file is:
                [^[^]]<key_name>[ <type> <value>]
                Keys prefixed with single caret ('^') are deleted (see -d).
                Keys (actually prefixes) prefixed with double caret ('^^') are deleted by prefix (see -D).
                <type> and <value> are optional (not checked) in above cases.
                Other keys are set (see -s) so both <type> and <value> are required.

            Delete key:
                corosync-cmapctl -d key_name...

            Delete multiple keys with prefix:
                corosync-cmapctl -D key_prefix...

            Get key:
                corosync-cmapctl [-b] -g key_name...

            Quiet mode:
                corosync-cmapctl [-b] -q -g key_name...

            Display all keys:
                corosync-cmapctl [-b]

            Display keys with prefix key_name:
                corosync-cmapctl [-b] key_name...

            Track changes on keys with key_name:
                corosync-cmapctl [-b] -t key_name

            Track changes on keys with key prefix:
                corosync-cmapctl [-b] -T key_prefix

            """;

    private final List<String> operands = new ArrayList<>();
    private Action action = Action.LIST;
    private boolean isStatistics;
    private boolean isBinary;
    private boolean isQuiet;
    private String file = "";
    private String counters = "";

    CmapRequest parse(final List<String> arguments) {
        final List<String> letters = new ArrayList<>(arguments);
        final boolean isJson = letters.remove(JSON);
        for (final Options.Option option : Options.parse(CmapRequest.TOOL, LETTERS, List.of(), letters)) {
            final ToolAnswer answer = take(option);
            if (answer != null) {
                return new CmapRequest.Answered(answer);
            }
        }
        if (action == Action.LOAD) {
            return call(isJson, List.of(file));
        }
        if (action == Action.CLEAR) {
            return call(isJson, List.of("stats.clear." + counters));
        }
        return action != Action.LIST && operands.isEmpty()
                ? new CmapRequest.Answered(ToolAnswer.failed("Expected key after options\n"))
                : call(isJson, operands);
    }

    private CmapRequest call(final boolean isJson, final List<String> wanted) {
        return new CmapRequest.Call(
                action, isStatistics, new CmapFormat(isJson, isBinary, isQuiet), List.copyOf(wanted));
    }

    /** Applies an option. Returns the answer if the option ends the call, otherwise null. */
    private ToolAnswer take(final Options.Option option) {
        switch (option.letter()) {
            case 'g' -> action = Action.GET;
            case 's' -> action = Action.SET;
            case 'd' -> action = Action.DELETE;
            case 'D' -> action = Action.DELETE_PREFIX;
            case 't' -> action = Action.TRACK;
            case 'T' -> action = Action.TRACK_PREFIX;
            case 'b' -> isBinary = true;
            case 'q' -> isQuiet = true;
            case 'p' -> {
                action = Action.LOAD;
                file = option.value();
            }
            case 'C' -> {
                action = Action.CLEAR;
                isStatistics = true;
                counters = option.value();
                if (!COUNTERS.contains(counters)) {
                    return ToolAnswer.failed("argument to -C should be 'knet', 'totem', 'ipc', 'schedmiss' or 'all'\n");
                }
            }
            case 'm' -> {
                isStatistics = option.value().equals("stats");
                if (!isStatistics
                        && !option.value().equals("icmap")
                        && !option.value().equals("default")) {
                    return ToolAnswer.failed("invalid map name, must be 'default', 'icmap' or 'stats'\n");
                }
            }
            case 'h' -> {
                return ToolAnswer.of(USAGE);
            }
            case Options.INVALID -> {
                return ToolAnswer.failed(option.value());
            }
            default -> operands.add(option.value());
        }
        return null;
    }
}
