/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumRequestTest {

    /** The messages are those of Corosync 3.1.7. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-v -1      | New votes value was not valid, try a positive number or zero",
                "-v 5x -s   | New votes value was not valid, try a positive number or zero",
                "-e 0       | New expected votes value was not valid, try a positive number",
                "-v 1 -n x  | The nodeid was not valid, try a positive number",
                "-l -o x    | Invalid ordering option. valid orders are a(address), i(node ID) or n(name)",
                "-sz        | corosync-quorumtool: invalid option -- 'z'",
                "-s -v      | corosync-quorumtool: option requires an argument -- 'v'"
            })
    void shouldRefuseMistakesLikeCorosync(final String arguments, final String message) {
        final ToolAnswer answer = ((QuorumRequest.Answered) parse(arguments)).answer();

        assertThat(answer.errors()).isEqualTo(message + "\n");
        assertThat(answer.status()).isEqualTo(1);
    }

    @Test
    void shouldDoTheLastOfSeveralActions() {
        assertThat(parse("-s -v 2 -n 4294967295")).isEqualTo(new QuorumRequest.SetVotes(-1, 2));
        assertThat(parse("-v1 -e3 extra")).isEqualTo(new QuorumRequest.SetExpectedVotes(3));
        assertThat(parse("-f -ls"))
                .isInstanceOfSatisfying(
                        QuorumRequest.Show.class,
                        show -> assertThat(show.isWhole()).isTrue());
        assertThat(parse("-s -h"))
                .isInstanceOfSatisfying(
                        QuorumRequest.Answered.class,
                        help -> assertThat(help.answer().output())
                                .startsWith("usage: \ncorosync-quorumtool <options>\n\n  options:\n\n  -s   "));
    }

    @Test
    void shouldTransportCallsAndAnswers() {
        final byte[] request = ToolProtocol.request("quorumtool", List.of("-v", "", "ü"));
        final byte[] body = Arrays.copyOfRange(request, ToolProtocol.REQUEST_HEADER_BYTES, request.length);
        assertThat(ToolProtocol.arguments(body)).containsExactly("quorumtool", "-v", "", "ü");
        assertThat(ToolProtocol.arguments(Arrays.copyOf(body, body.length - 1))).isEmpty();

        final ToolAnswer answer = new ToolAnswer("größer", "schlecht", 2);
        final byte[] bytes = ToolProtocol.toBytes(answer);
        assertThat(ToolProtocol.answer(bytes)).isEqualTo(answer);
        assertThat(ToolProtocol.answer(Arrays.copyOf(bytes, bytes.length - 1))).isNull();
        assertThat(ToolProtocol.answer(new byte[0])).isNull();
    }

    private static QuorumRequest parse(final String arguments) {
        return QuorumRequest.parse(List.of(arguments.split(" ")));
    }
}
