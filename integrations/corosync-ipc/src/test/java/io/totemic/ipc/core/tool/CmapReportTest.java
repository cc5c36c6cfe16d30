/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.cmap.core.CmapChange;
import io.totemic.cmap.core.CmapType;
import io.totemic.cmap.core.CmapValue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The output is that of Corosync 3.1.7. */
class CmapReportTest {

    private static final CmapValue BYTES = CmapValue.of(CmapType.BINARY, new byte[] {'a', 0, '\\', (byte) 0xC3});
    private static final Map<String, CmapValue> MAP =
            Map.of("a.bin", BYTES, "a.flt", CmapValue.real(2.5f), "a.str", CmapValue.string("x y"), "b.u8", u8(255));

    @Test
    void shouldPrintKeysLikeCorosync() {
        assertThat(answer("")).isEqualTo(ToolAnswer.of("""
                a.bin (bin)
                a.flt (flt) = 2.500000
                a.str (str) = x y
                b.u8 (u8) = 255
                """));
        assertThat(answer("-b a.b b c")).isEqualTo(ToolAnswer.of("""
                a.bin (bin) = a\\x00\\\\\\xFFFFFFC3
                b.u8 (u8) = 255
                """));
        assertThat(answer("c")).isEqualTo(new ToolAnswer("", "", 1));
        assertThat(answer("-qg b.u8 a.bin")).isEqualTo(ToolAnswer.of("255\nbin)\n"));
        assertThat(answer("-g b.u8 b.u a.str"))
                .isEqualTo(new ToolAnswer("b.u8 (u8) = 255\n", "Can't get key b.u. Error CS_ERR_NOT_EXIST\n", 1));
    }

    @Test
    void shouldWriteJson() {
        assertThat(answer("--json a.b b").output())
                .isEqualTo("[{\"key\": \"a.bin\", \"type\": \"bin\", \"value\": \"61005cc3\"}, "
                        + "{\"key\": \"b.u8\", \"type\": \"u8\", \"value\": 255}]\n");
        assertThat(CmapLine.of(new CmapChange("a.b", null, u8(3)), new CmapFormat(true, false, false)))
                .isEqualTo("{\"event\": \"delete\", \"key\": \"a.b\", \"type\": \"u8\", \"value\": 3}\n");
    }

    @Test
    void shouldPrintChangesLikeCorosync() {
        final CmapFormat plain = new CmapFormat(false, false, false);

        assertThat(CmapLine.of(new CmapChange("a.b", u8(1), null), plain)).isEqualTo("create> a.b (u8) = 1\n");
        assertThat(CmapLine.of(new CmapChange("a.b", u8(2), u8(1)), plain)).isEqualTo("modify> a.b (u8) = 2\n");
        assertThat(CmapLine.of(new CmapChange("a.b", null, u8(2)), plain)).isEqualTo("delete> a.b (u8) = 2\n");
    }

    @ParameterizedTest
    @CsvSource({
        "u8, 5x, 5",
        "u8, 0x10, 0",
        "u8, ' +010', 10",
        "i8, -128, -128",
        "u32, 4294967295, 4294967295",
        "i64, 99999999999999999999, 9223372036854775807",
        "i64, -99999999999999999999, -9223372036854775808",
        "u64, 99999999999999999999, 18446744073709551615",
        "u64, -1, 18446744073709551615",
        "flt, 0.1, 0.100000",
        "flt, 1e50, inf",
        "dbl, -infinity, -inf",
        "dbl, NaN, nan",
        "dbl, 5e, 5.000000",
        "dbl, +.5e1x, 5.000000",
        "dbl, -0, -0.000000",
        "str, a b, a b"
    })
    void shouldReadValuesLikeCorosync(final String type, final String text, final String printed) {
        final CmapValue value = CmapInput.of(type, text).value();

        assertThat(CmapLine.of("k", value, new CmapFormat(false, false, false)))
                .isEqualTo("k (" + type + ") = " + printed + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "u8, 256, 256 is not valid u8 integer",
        "u32, -1, -1 is not valid u32 integer",
        "i32, 99999999999999999999, 99999999999999999999 is not valid i32 integer",
        "u8, x, x is not valid u8 type value",
        "dbl, ., . is not valid dbl type value",
        "U8, 3, Unknown type U8",
        "hex, 0x, 0x is not valid hex type value"
    })
    void shouldRefuseValuesLikeCorosync(final String type, final String text, final String mistake) {
        assertThat(CmapInput.of(type, text)).isEqualTo(new CmapInput(null, mistake + "\n"));
    }

    private static CmapValue u8(final int value) {
        return CmapValue.u8(value);
    }

    private static ToolAnswer answer(final String arguments) {
        final List<String> words = arguments.isEmpty() ? List.of() : List.of(arguments.split(" "));
        return CmapReport.of(new TreeMap<>(MAP), (CmapRequest.Call) CmapRequest.parse(words));
    }
}
