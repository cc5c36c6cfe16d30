/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.core.JsonFactory;
import io.totemic.UnsendableMessageException;
import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the fields of a stored value that its class lacks, because another release has written them. Called by any
 * thread. Source: {@code docs/decisions/0165-unknown-fields.md}.
 */
@InternalApi
public final class UnknownFields<T> {
    private static final String REMEDY = ". Leave this change to a release that has the field. If the field was dropped"
            + " on purpose, name it in @JsonIgnoreProperties on the class";

    private final SerializedPayloads<T> codec;
    private final Origins origins = new Origins();

    UnknownFields(final SerializedPayloads<T> codec) {
        this.codec = codec;
    }

    /** Decodes a value for the application, and takes note if it may have unknown fields. */
    @SuppressWarnings("unchecked") // Jackson has read the type of the codec
    public T read(final byte[] stored) {
        final Optional<Document> document = codec.documentOf(stored);
        final Optional<Object> complete = document.map(Document::readIfComplete);
        if (complete.isPresent()) {
            return (T) complete.get();
        }
        final T value = codec.decode(stored);
        document.ifPresent(partly -> origins.note(value, stored));
        return value;
    }

    /** False as long as the application has seen all of each value that it was given. */
    public boolean haveBeenMet() {
        return !origins.isEmpty();
    }

    /** Whether the class certainly has all fields of this value. */
    public boolean isComplete(final byte[] stored) {
        return codec.documentOf(stored).map(Document::readIfComplete).isPresent();
    }

    /**
     * The new value with the unknown fields of the stored one. That is {@code written} itself if there are none.
     *
     * @throws UnsendableMessageException if a field would be lost
     * @throws io.totemic.UnreadableMessageException if the stored value cannot be read at all
     */
    public byte[] carryOver(final byte[] stored, final byte[] written) {
        try {
            final Optional<FieldScan.Result> found = scan(stored);
            if (found.isEmpty()) {
                return written;
            }
            if (found.get().renaming().isPresent()) {
                throw refusal(found.get().renaming().get() + ". If the field was renamed, give it its former name"
                        + " with @JsonProperty. If it was dropped, name it in @JsonIgnoreProperties on the class");
            }
            final Part old = found.get().value();
            final String format =
                    codec.documentOf(stored).orElseThrow().fields().format().getFormatName();
            return merge(
                    old,
                    codec.documentOf(written)
                            .filter(next ->
                                    next.fields().format().getFormatName().equals(format))
                            .orElseThrow(() -> loss(old.unknownFields().get(0), "the new value has another format")));
        } catch (final IOException e) {
            throw refusal(e.getMessage());
        }
    }

    /** The same with the fields of the stored value from which this very object was lately read, if any. */
    public byte[] carryOverFromOrigin(final T value, final byte[] written) {
        return origins.of(value).map(stored -> carryOver(stored, written)).orElse(written);
    }

    private static byte[] merge(final Part old, final Document written) throws IOException {
        final JsonFactory format = written.fields().format();
        final Part next = Part.parse(format, written.content());
        final Successors successors = new Successors(old, next);
        for (final Part field : old.unknownFields()) {
            final Optional<Part> heir = successors.of(field.parent);
            if (heir.isPresent()) {
                final List<Part> fields = heir.get().children;
                fields.add(Math.min(field.index(), fields.size()), field);
            } else if (!successors.isRemoved(field.parent)) {
                throw loss(field, "it is unclear which object of the new value it belongs to");
            }
        }
        final byte[] merged = next.toBytes(format);
        requireStillUnknown(next.unknownFields(), written, merged);
        return written.toPayload().apply(merged);
    }

    /** An object in the same place may have another class, in which the field would mean something else. */
    private static void requireStillUnknown(final List<Part> carried, final Document written, final byte[] merged) {
        List<Part> found;
        try {
            found = written.fields().scan(merged).value().unknownFields();
        } catch (final IOException isMisread) {
            found = List.of();
        }
        for (int i = 0; i < carried.size(); i++) {
            final Part field = carried.get(i);
            if (i >= found.size()
                    || !found.get(i).name.equals(field.name)
                    || !found.get(i).unknownTo.equals(field.unknownTo)) {
                throw loss(field, "the new value has an object of another class in its place");
            }
        }
    }

    /**
     * Whether a stored value that looks like the expected one is that value in its unknown fields too.
     *
     * @throws UnsendableMessageException if it has such fields, and the expected value was not read with any
     */
    public boolean isSameUnseen(final byte[] stored, final Object expected) {
        final Optional<Boolean> isOrigin = origins.of(expected).map(origin -> Arrays.equals(origin, stored));
        if (isOrigin.orElse(false)) {
            return true;
        }
        try {
            final Optional<Part> field =
                    scan(stored).map(found -> found.value().unknownFields().get(0));
            if (field.isPresent() && isOrigin.isEmpty()) {
                throw refusal(describe(field.get()) + ", so it may differ from the expected one. Expect the very object"
                        + " that get has returned, or use a version or compute");
            }
            return field.isEmpty();
        } catch (final IOException e) {
            throw refusal(e.getMessage());
        }
    }

    /** Empty unless the value has unknown fields. */
    private Optional<FieldScan.Result> scan(final byte[] stored) throws IOException {
        if (isComplete(stored)) {
            return Optional.empty();
        }
        final Optional<Document> document = codec.documentOf(stored);
        final T value = codec.decode(stored);
        // The migration of an older value says itself what becomes of each field.
        if (document.isEmpty() || document.get().lead().applyAsInt(value) < 0) {
            return Optional.empty();
        }
        if (document.get().lead().applyAsInt(value) > 0) {
            throw refusal("it has a later version than the Pekko migration of "
                    + value.getClass().getName() + " writes. Leave this change to the release that has written it");
        }
        return Optional.of(document.get().scan())
                .filter(found -> !found.value().unknownFields().isEmpty());
    }

    private static String describe(final Part field) {
        return "it has the field " + field.path() + ", which " + field.unknownTo.getName() + " lacks";
    }

    private static UnsendableMessageException loss(final Part field, final String why) {
        return refusal(describe(field) + ", and " + why + REMEDY);
    }

    private static UnsendableMessageException refusal(final String why) {
        return new UnsendableMessageException("the stored value stays as it is, because " + why, null);
    }
}
