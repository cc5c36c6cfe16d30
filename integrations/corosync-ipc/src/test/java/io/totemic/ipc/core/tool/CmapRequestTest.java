/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.ipc.core.tool.CmapRequest.Action;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CmapRequestTest {

    private static final CmapFormat PLAIN = new CmapFormat(false, false, false);

    /** The messages are those of Corosync 3.1.7. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "-g         | Expected key after options",
                "-qT        | Expected key after options",
                "-m foo -h  | invalid map name, must be 'default', 'icmap' or 'stats'",
                "-C foo     | argument to -C should be 'knet', 'totem', 'ipc', 'schedmiss' or 'all'",
                "-s k i8 -1 | corosync-cmapctl: invalid option -- '1'",
                "--help     | corosync-cmapctl: invalid option -- '-'"
            })
    void shouldRefuseMistakesLikeCorosync(final String arguments, final String message) {
        assertThat(parse(arguments)).isEqualTo(new CmapRequest.Answered(ToolAnswer.failed(message + "\n")));
    }

    @Test
    void shouldDoTheLastOfSeveralActions() {
        assertThat(parse("a.b -s -m stats -d c.d"))
                .isEqualTo(new CmapRequest.Call(Action.DELETE, true, PLAIN, List.of("a.b", "c.d")));
        assertThat(parse("-bq totem. --json"))
                .isEqualTo(
                        new CmapRequest.Call(Action.LIST, false, new CmapFormat(true, true, true), List.of("totem.")));
        assertThat(parse("-C knet a.b"))
                .isEqualTo(new CmapRequest.Call(Action.CLEAR, true, PLAIN, List.of("stats.clear.knet")));
        assertThat(parse("-h -z"))
                .isInstanceOfSatisfying(
                        CmapRequest.Answered.class,
                        help -> assertThat(help.answer().output())
                                .startsWith("\nusage:  corosync-cmapctl [-b] ")
                                .contains(" variables used by corosync. \n          A 'stats' map is also"));
    }

    /** The node gives no answer to these, so clients that only print answers leave them to ToolClient. */
    @ParameterizedTest
    @CsvSource({
        "-t a.b, true", "-T a.b, true", "-p file, true", "-s a.b bin file, true",
        "-s a.b str bin, false", "-s a.b hex 00, false", "-s bin bin, false", "-g bin bin bin, false"
    })
    void shouldSayWhatNeedsMoreThanAnAnswer(final String arguments, final boolean isForClient) {
        assertThat(((CmapRequest.Call) parse(arguments)).isForClient()).isEqualTo(isForClient);
    }

    private static CmapRequest parse(final String arguments) {
        return CmapRequest.parse(List.of(arguments.split(" ")));
    }
}
