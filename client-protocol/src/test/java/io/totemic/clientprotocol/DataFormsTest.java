/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.UnreadableMessageException;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.payload.PlainPayloads;
import io.totemic.payload.SerializedPayloads;
import io.totemic.replicated.Place;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values are written as a client sends them, and read as a node answers. Apostrophes stand for quotation marks. */
final class DataFormsTest {
    private static final WireJson NODE = new WireJson(List.of());

    @SuppressWarnings("ArrayRecordComponent") // compared by its fields
    record Count(int count, long[] more) {}

    record Amount(BigDecimal exact, double near, float small) {}

    private static Edit edit(final String fields) throws IOException {
        final String body = "{'map':'m','changes':[{" + fields + "}]}";
        return ((MapCall.Write) NODE.decodeCall("write", body.replace('\'', '"').getBytes(UTF_8)))
                .changes()
                .get(0);
    }

    private static Bytes stored(final String value) throws IOException {
        return edit("'key':'k','value':" + value).value();
    }

    private static String shown(final Bytes value, final Forms forms) {
        final Answer answer = new Answer.Unmet(0, new Answer.Item(null, value, Place.NONE));
        final byte[] json = WireJson.encodeAnswer(answer, forms);
        assertThat(WireJson.lengthOf(answer, forms)).isEqualTo(json.length);
        final String text = new String(json, UTF_8).replace('"', '\'');
        return text.substring(text.indexOf("'value':") + "'value':".length(), text.lastIndexOf(",'version'"));
    }

    private static <T> PayloadCodec<T> codec(final Class<T> type) {
        return PlainPayloads.codecOf(PayloadType.of(type));
    }

    @Test
    void shouldKeepTheLifetimeOfAnEntryThatAPutDemandsUnlessItNamesAnother() throws IOException {
        for (final String condition : List.of("'ifVersion':'" + "0".repeat(31) + "1'", "'ifExists':true")) {
            final String put = "'key':'k','value':1," + condition;
            assertThat(edit(put).action()).isEqualTo(Change.Action.PUT_KEEPING_LIFETIME);
            assertThat(edit(put + ",'ttlSeconds':5").action()).isEqualTo(Change.Action.PUT);
            assertThat(edit(put + ",'action':'PUT'").action()).isEqualTo(Change.Action.PUT);
        }
        assertThat(edit("'key':'k','value':1").action()).isEqualTo(Change.Action.PUT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'json':[12345678901234567.89,1.000000000000000001,0.10,100.00,1E+400,2.5,-0.0,1.0E7]}",
                "{'json':[9007199254740993,-123456789012345678901234567890]}",
                "{'json':{'$decimal':'1','$$':null}}",
                "9007199254740993",
                "{'base64':'ARgF'}",
                "{'base64':'AQL/'}",
                "{'base64':'AfY='}",
                "{'base64':'AcEF'}"
            })
    void shouldReturnAPlainValueAsItWasWritten(final String value) throws IOException {
        assertThat(shown(stored(value), Forms.PLAIN)).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "9007199254740991",
                "{'long':'9007199254740992'}",
                "{'long':'-9223372036854775808'}",
                "{'int':7}",
                "{'bytes':'AQL/'}",
                "{'uuid':'123e4567-e89b-12d3-a456-426614174000'}",
                "{'typed':[{'$integer':'9007199254740993'},{'$integer':'-123456789012345678901234567890'},7]}",
                "{'typed':[{'$decimal':'19.90'},{'$double':'2.0'},{'$double':'-0.0'},{'$double':'NaN'},2.5]}",
                "{'typed':[{'$uuid':'123e4567-e89b-12d3-a456-426614174000'},{'$bytes':'Ej5FZ+ibEtOkVkJmFBdAAA=='}]}",
                "{'typed':{'$$decimal':'mine','$$$':{}}}"
            })
    void shouldReturnATypedValueAsItWasWritten(final String value) throws IOException {
        assertThat(shown(stored(value), Forms.TYPED)).isEqualTo(value);
    }

    @Test
    void shouldReturnJsonAtEverySize() throws IOException {
        final String value = "{'json':[" + "'host-00000',".repeat(100_000) + "1]}";

        assertThat(shown(stored(value), Forms.PLAIN)).isEqualTo(value);
    }

    @Test
    void shouldKeepTheFormsOfEarlierAnswersUnlessOthersAreAskedFor() throws IOException {
        assertThat(shown(stored("{'long':'9007199254740993'}"), Forms.PLAIN)).isEqualTo("9007199254740993");
        assertThat(shown(stored("{'bytes':'AQL/'}"), Forms.PLAIN)).isEqualTo("{'base64':'AgAAAAQAAAEC/w=='}");
        assertThat(shown(stored("{'uuid':'123e4567-e89b-12d3-a456-426614174000'}"), Forms.PLAIN))
                .isEqualTo("{'json':'Ej5FZ+ibEtOkVkJmFBdAAA=='}");
    }

    @Test
    void shouldFindTheKeysThatJavaHasWritten() throws IOException {
        final UUID id = UUID.fromString("123e4567-e89b-12d3-a456-426614174000");

        assertThat(edit("'key':{'uuid':'" + id + "'},'value':1").key().bytes().content())
                .isEqualTo(((SerializedPayloads<UUID>) codec(UUID.class)).encodeKey(id));
        assertThat(edit("'key':{'long':'7'},'value':1").key())
                .isEqualTo(edit("'key':7,'value':1").key());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'long':'9223372036854775808'}",
                "{'long':7}",
                "{'uuid':'1-2-3-4-5'}",
                "{'typed':null}",
                "{'typed':{'$date':'1'}}",
                "{'typed':{'a':1,'$decimal':'1'}}",
                "{'typed':{'$decimal':'1','a':1}}",
                "{'typed':{'$decimal':'NaN'}}",
                "{'typed':{'$double':'1e400'}}",
                "{'json':1e99999999999}",
                "{'json':'\\ud800'}"
            })
    void shouldRefuseWhatItCannotKeep(final String value) {
        assertThatIOException().isThrownBy(() -> stored(value));
    }

    @Test
    void shouldRefuseAConditionThatIsNull() {
        for (final String condition : List.of("ifVersion", "ifExists")) {
            assertThatIOException()
                    .isThrownBy(() -> edit("'key':'k','value':1,'" + condition + "':null"))
                    .withMessageContainingAll(condition, "must not be null");
        }
        assertThatIOException()
                .isThrownBy(
                        () -> NODE.decodeCall("write", "{\"map\":\"m\",\"changes\":[],\"fence\":null}".getBytes(UTF_8)))
                .withMessageContaining("must not be null");
    }

    @Test
    void shouldNotLetJavaReadAnotherValueThanWasWritten() throws IOException {
        assertThat(codec(Count.class)
                        .decode(stored("{'json':{'count':2.0,'more':[3.00]}}").content()))
                .usingRecursiveComparison()
                .isEqualTo(new Count(2, new long[] {3}));
        for (final String value : List.of("{'json':{'count':1.9}}", "{'json':{'more':[1,2.5]}}")) {
            assertThatThrownBy(() -> codec(Count.class).decode(stored(value).content()))
                    .isInstanceOf(UnreadableMessageException.class)
                    .hasMessageContaining("not a whole number");
        }
        assertThatThrownBy(() -> codec(byte[].class).decode(new byte[] {1, 2, -1}))
                .isInstanceOf(UnreadableMessageException.class);
    }

    @Test
    void shouldStillGiveJavaADoubleWhereThatKeepsAllDigits() throws IOException {
        assertThat(codec(Object.class).decode(stored("{'json':[2.5,0.10]}").content()))
                .isEqualTo(List.of(2.5, new BigDecimal("0.10")));
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN", "TYPED"})
    void shouldKeepAnyNumberOnItsWayFromJavaAndBack(final Forms forms) throws IOException {
        final Random random = new Random(1);
        final PayloadCodec<Amount> codec = codec(Amount.class);
        for (int round = 0; round < 5_000; round++) {
            final Amount amount = new Amount(
                    new BigDecimal(new BigInteger(random.nextInt(80), random), random.nextInt(-30, 30)),
                    Double.longBitsToDouble(random.nextLong()),
                    round == 0 ? Float.parseFloat("7.038531E-26") : Float.intBitsToFloat(random.nextInt()));

            final String json = shown(Bytes.of(codec.encode(amount)), forms);

            assertThat(codec.decode(stored(json).content())).as(json).isEqualTo(amount);
        }
    }
}
