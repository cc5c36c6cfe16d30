/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import io.totemic.annotation.InternalApi;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** Keys that are one value, and that print alike although their bytes differ, as 7, 7L and "7" do. */
@InternalApi
public final class ScalarKeys {
    private static final CBORFactory CBOR = new CBORFactory();
    private static final Pattern WHOLE = Pattern.compile("0|-?[1-9][0-9]{0,18}");
    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final int ENVELOPE_HEAD = 1 + Integer.BYTES + Short.BYTES;
    private static final int TYPE_BITS = 0xE0;
    private static final int TEXT = 0x60;
    private static final int LIST = 0x80;

    private ScalarKeys() {}

    /** Whether both keys are scalars of one type, and so are all keys that lie between them. It parses nothing. */
    public static boolean haveOneType(final byte[] one, final byte[] other) {
        if (one.length < 2 || other.length < 2 || one[0] != other[0]) {
            return false;
        }
        if (one[0] == SerializedPayloads.CBOR) {
            return (one[1] & TYPE_BITS) < LIST && (one[1] & TYPE_BITS) == (other[1] & TYPE_BITS);
        }
        // The key of a bound class has a manifest, whose length ends the head.
        return Math.min(one.length, other.length) >= ENVELOPE_HEAD
                && one[ENVELOPE_HEAD - 2] == 0
                && one[ENVELOPE_HEAD - 1] == 0
                && Arrays.equals(one, 0, ENVELOPE_HEAD, other, 0, ENVELOPE_HEAD);
    }

    /** The bytes that a scalar key would have in the other types that can hold it. */
    @SuppressWarnings("MixedMutabilityReturnType") // callers only read it
    public static List<byte[]> twinsOf(final byte[] key) {
        final Optional<String> printed = PlainPayloads.toPrimitive(key).orElse(null) instanceof byte[]
                ? Optional.empty()
                : PayloadJson.toUuid(key).map(UUID::toString).or(() -> PayloadJson.toBareText(key, false));
        if (printed.isEmpty()) {
            return List.of();
        }
        final String text = printed.get();
        final List<byte[]> forms = new ArrayList<>(List.of(PlainPayloads.ofPrimitive(text), cborOf(text)));
        if (WHOLE.matcher(text).matches() && new BigInteger(text).bitLength() < Long.SIZE) {
            final long number = Long.parseLong(text);
            forms.addAll(List.of(PlainPayloads.ofPrimitive(number), cborOf(number)));
            if (number == (int) number) {
                forms.add(PlainPayloads.ofPrimitive((int) number));
            }
        } else if (text.equals("true") || text.equals("false")) {
            forms.add(PlainPayloads.ofPrimitive(Boolean.valueOf(text)));
        } else if (UUID_TEXT.matcher(text).matches()) {
            final UUID id = UUID.fromString(text);
            forms.add(cborOf(ByteBuffer.allocate(Marks.UUID_BYTES)
                    .putLong(id.getMostSignificantBits())
                    .putLong(id.getLeastSignificantBits())
                    .array()));
        }
        forms.removeIf(form -> Arrays.equals(form, key));
        return forms;
    }

    /** The name of the type in Java, as far as the bytes of a scalar key show it. */
    public static String typeOf(final byte[] key) {
        return PlainPayloads.toPrimitive(key)
                .or(() -> PayloadJson.toUuid(key))
                .map(value -> value.getClass().getSimpleName())
                .orElseGet(() -> (key[1] & TYPE_BITS) == TEXT ? "an enum or a time" : "a Short or another number");
    }

    private static byte[] cborOf(final Object value) {
        final ByteArrayOutputStream payload = new ByteArrayOutputStream();
        payload.write(SerializedPayloads.CBOR);
        try (CBORGenerator cbor = CBOR.createGenerator(payload)) {
            cbor.writeObject(value);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return payload.toByteArray();
    }
}
