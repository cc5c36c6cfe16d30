/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.util.JsonParserSequence;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.totemic.annotation.InternalApi;
import io.totemic.map.EncodedKey;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Calls and answers as JSON. A call with an unknown field is refused, since that may be a mistyped condition. An answer
 * may have fields of a later build. Safe from any thread.
 */
@InternalApi
public final class WireJson {

    private static final int NESTING_MAX = 200;
    private static final int TOKENS_MAX = 500_000;

    /** Writes calls and answers, and reads answers. There is only one, because each lengthens the start of a client. */
    private static final ObjectMapper MAPPER = mapper(Long.MAX_VALUE);

    private static final ObjectReader ANSWERS =
            MAPPER.readerFor(Answer[].class).without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private interface Reading<T> {
        T from(JsonParser in) throws IOException;
    }

    private interface Writing<T> {
        void to(T value, JsonGenerator out, Forms forms) throws IOException;
    }

    private static final class Counting extends OutputStream {
        private long bytes;

        @Override
        public void write(final int next) {
            bytes++;
        }

        @Override
        public void write(final byte[] next, final int offset, final int length) {
            bytes += length;
        }
    }

    /** The names of all calls that this object reads. */
    public final List<String> names;

    private final Map<Class<?>, String> namesByType = new LinkedHashMap<>();
    private final ObjectMapper decoder = mapper(TOKENS_MAX);

    /** Reads the calls of the Java client, and these. Each of them has a {@link JsonTypeName}. */
    public WireJson(final List<Class<? extends Call>> more) {
        more.forEach(decoder::registerSubtypes);
        for (final JsonSubTypes.Type type :
                Call.class.getAnnotation(JsonSubTypes.class).value()) {
            namesByType.put(type.value(), type.name());
        }
        more.forEach(type ->
                namesByType.put(type, type.getAnnotation(JsonTypeName.class).value()));
        names = List.copyOf(namesByType.values());
    }

    /** The name of a call that this object has read. */
    public String nameOf(final Call call) {
        return namesByType.get(call.getClass());
    }

    private static ObjectMapper mapper(final long tokensMax) {
        final SimpleModule module = new SimpleModule("totemic-client");
        add(module, Bytes.class, DataForms::readValue, DataForms::writeValue);
        add(module, EncodedKey.class, DataForms::readKey, DataForms::writeKey);
        add(
                module,
                Place.class,
                DataForms::readPlace,
                (place, out, forms) -> out.writeString(place.toSortableString()));
        add(
                module,
                StateName.class,
                in -> StateName.parse(in.getValueAsString("")),
                (state, out, forms) -> out.writeString(state.path()));
        final JsonFactory json = JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(NESTING_MAX)
                        .maxTokenCount(tokensMax)
                        .build())
                .build();
        return new ObjectMapper(json)
                .registerModule(module)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL);
    }

    private static <T> void add(
            final SimpleModule module, final Class<T> type, final Reading<T> reading, final Writing<T> writing) {
        module.addDeserializer(type, new JsonDeserializer<T>() {
            @Override
            public T deserialize(final JsonParser in, final DeserializationContext context) throws IOException {
                return reading.from(in);
            }
        });
        module.addSerializer(type, new JsonSerializer<T>() {
            @Override
            public void serialize(final T value, final JsonGenerator out, final SerializerProvider provider)
                    throws IOException {
                writing.to(value, out, (Forms) provider.getAttribute(Forms.class));
            }
        });
    }

    /** Lets Jackson start, which takes long. */
    public static void prepare() {
        encodeCalls(List.of(new SessionCall.OpenSession(Call.VERSION, null, null)));
    }

    public static byte[] encodeCalls(final List<Call> calls) {
        return encode(Forms.RAW, calls.toArray(Call[]::new));
    }

    public static byte[] encodeAnswers(final List<Answer> answers, final Forms forms) {
        return encode(forms, answers.toArray(Answer[]::new));
    }

    public static byte[] encodeAnswer(final Answer answer, final Forms forms) {
        return encode(forms, answer);
    }

    /** The length of {@link #encodeAnswer}, without the memory for it. */
    public static long lengthOf(final Answer answer, final Forms forms) {
        final Counting sink = new Counting();
        try {
            MAPPER.writer().withAttribute(Forms.class, forms).writeValue(sink, answer);
        } catch (final IOException e) {
            throw new IllegalStateException("an answer cannot be written as JSON", e);
        }
        return sink.bytes;
    }

    private static byte[] encode(final Forms forms, final Object message) {
        try {
            return MAPPER.writer().withAttribute(Forms.class, forms).writeValueAsBytes(message);
        } catch (final JsonProcessingException e) {
            throw new IllegalStateException("a message cannot be written as JSON", e);
        }
    }

    /** Reads a batch. The message of the exception is meant for whoever has sent it. */
    public List<Call> decodeCalls(final byte[] json) throws IOException {
        try {
            final Call[] calls = decoder.readValue(json, Call[].class);
            if (calls == null
                    || calls.length == 0
                    || calls.length > Limits.CALLS_IN_BATCH_MAX
                    || Arrays.asList(calls).contains(null)) {
                throw new IOException("a batch must be a list of 1 to " + Limits.CALLS_IN_BATCH_MAX + " calls");
            }
            for (final Call call : calls) {
                checkName(call);
            }
            return List.of(calls);
        } catch (final JsonProcessingException e) {
            throw explained(e);
        }
    }

    /** Reads the fields of the call with this name. */
    public Call decodeCall(final String name, final byte[] json) throws IOException {
        try (JsonParser fields = json.length == 0 ? decoder.createParser("{}") : decoder.createParser(json);
                TokenBuffer head = new TokenBuffer(decoder, false)) {
            if (fields.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("the body must be a JSON object");
            }
            head.writeStartObject();
            head.writeStringField("call", name);
            return checkName(
                    decoder.readValue(JsonParserSequence.createFlattened(false, head.asParser(), fields), Call.class));
        } catch (final JsonProcessingException e) {
            throw explained(e);
        }
    }

    private static Call checkName(final Call call) throws IOException {
        try {
            if (call instanceof Call.Named named) {
                final StateName state = named.state();
                Limits.require(state.name() != null, state.kind().label() + " is missing");
                state.kind().checkedGroupOf(state.name());
            }
            return call;
        } catch (final IllegalArgumentException wrong) {
            throw new IOException(wrong.getMessage(), wrong);
        }
    }

    private static IOException explained(final JsonProcessingException e) {
        final String path = e instanceof JsonMappingException mapping
                ? mapping.getPath().stream()
                        .map(step -> "/" + (step.getFieldName() == null ? step.getIndex() : step.getFieldName()))
                        .collect(Collectors.joining())
                : "";
        final String why;
        if (e instanceof UnrecognizedPropertyException unknown) {
            why = "this field is unknown; known are " + unknown.getKnownPropertyIds();
        } else {
            why = e.getCause() instanceof IllegalArgumentException rule ? rule.getMessage() : e.getOriginalMessage();
        }
        return new IOException(path.isEmpty() ? why : path + ": " + why, e);
    }

    /** Reads the answers to so many calls. */
    public static List<Answer> decodeAnswers(final byte[] json, final int count) throws IOException {
        final Answer[] answers = ANSWERS.readValue(json);
        if (answers == null || answers.length != count || Arrays.asList(answers).contains(null)) {
            throw new IOException("the response does not have " + count + " answers");
        }
        return List.of(answers);
    }

    /** The sentence in the body of an HTTP error, if a node has written that. */
    public static Optional<String> detailOf(final byte[] problem) {
        try {
            return Optional.ofNullable(MAPPER.readTree(problem).path("detail").textValue());
        } catch (final IOException noJson) {
            return Optional.empty();
        }
    }
}
