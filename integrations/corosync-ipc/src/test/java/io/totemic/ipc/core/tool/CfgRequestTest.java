/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.ipc.core.ClientError;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CfgRequestTest {

    /** The messages are those of Corosync 3.1.7. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "-a 0         | The nodeid was not valid, try a positive number",
                "--address=   | The nodeid was not valid, try a positive number",
                "-sk1x        | The nodeid was not valid, try a positive number",
                "-s -z        | corosync-cfgtool: invalid option -- 'z'",
                "-sa          | corosync-cfgtool: option requires an argument -- 'a'",
                "--addr       | corosync-cfgtool: option '--address' requires an argument",
                "--rel=3      | corosync-cfgtool: option '--reload' doesn't allow an argument",
                "--foo=3 -s   | corosync-cfgtool: unrecognized option '--foo=3'",
                "--re         | corosync-cfgtool: option '--re' is ambiguous; possibilities: '--reload' '--reopen'"
            })
    void shouldRefuseMistakesLikeCorosync(final String arguments, final String message) {
        assertThat(parse(arguments)).isEqualTo(new CfgRequest.Answered(ToolAnswer.failed(message + "\n")));
    }

    @Test
    void shouldDoTheLastOfSeveralActions() {
        assertThat(parse("-s -a 1 x -k +4294967295")).isEqualTo(new CfgRequest.Kill(-1));
        assertThat(parse("--force -H")).isEqualTo(new CfgRequest.ShutDown(true));
        assertThat(parse("-i 7 --sta -h -b")).isEqualTo(new CfgRequest.ShowLinks(true, false));
        assertThat(parse("--addr 2 --json")).isEqualTo(new CfgRequest.ShowAddress(2, true));
        assertThat(parse("-- -s"))
                .isInstanceOfSatisfying(
                        CfgRequest.Answered.class,
                        help -> assertThat(help.answer().output())
                                .startsWith("corosync-cfgtool [[-i <interface ip>] [-b] -s] "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-R   | Reloading corosync.conf... | Could not reload configuration. Error CS_ERR_NOT_SUPPORTED | 19",
                "-L   | | Could not reopen corosync logging files. Error CS_ERR_NOT_SUPPORTED | 19",
                "-k 9 | Killing node 9             | Could not kill node (error = CS_ERR_NOT_SUPPORTED) | 1",
                "-H   | Shutting down corosync     | Could not shutdown (error = 19) | 0"
            })
    void shouldReportFailuresLikeCorosync(
            final String arguments, final String output, final String errors, final int status) {
        final ToolAnswer answer = CfgOutcome.of(parse(arguments), ClientError.NOT_SUPPORTED);

        assertThat(answer).isEqualTo(new ToolAnswer(output == null ? "" : output + "\n", errors + "\n", status));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cfgtool    | -s         | | Could not initialize corosync configuration API error 2",
                "cfgtool    | -H --force | | Could not initialize corosync configuration API error 2",
                "cfgtool    | -L         | | Could not initialize corosync configuration API error CS_ERR_LIBRARY",
                "cfgtool    | -k 9       | Killing node 9 | Could not initialize corosync configuration API error 2",
                "quorumtool | -s         | | Cannot initialize CMAP service",
                "quorumtool | -e 0       | | New expected votes value was not valid, try a positive number"
            })
    void shouldReportThatNoNodeRunsLikeCorosync(
            final String tool, final String arguments, final String output, final String errors) {
        final ToolAnswer answer = WithoutNode.answer(tool, List.of(arguments.split(" ")));

        assertThat(answer).isEqualTo(new ToolAnswer(output == null ? "" : output + "\n", errors + "\n", 1));
    }

    private static CfgRequest parse(final String arguments) {
        return CfgRequest.parse(List.of(arguments.split(" ")));
    }
}
