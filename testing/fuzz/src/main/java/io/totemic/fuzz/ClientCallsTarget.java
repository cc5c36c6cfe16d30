/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Edit;
import io.totemic.clientprotocol.Forms;
import io.totemic.clientprotocol.MapCall;
import io.totemic.clientprotocol.WireJson;
import io.totemic.gateway.Gateway;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** A batch of calls from a client. What is accepted means the same after it has been written again. */
final class ClientCallsTarget implements FuzzTarget {
    @Override
    public boolean decode(final byte[] input) throws IOException {
        final List<Call> calls;
        try {
            calls = Gateway.CALLS.decodeCalls(input);
        } catch (final IOException refused) {
            return false;
        }
        Expect.that(
                Gateway.CALLS.decodeCalls(WireJson.encodeCalls(calls)).equals(calls),
                "what is written again is the same");
        for (final Call call : calls) {
            if (call instanceof MapCall.Write write) {
                for (final Edit edit : write.changes()) {
                    if (edit.value() != null) {
                        checkWayBack(edit.value(), Forms.PLAIN);
                        checkWayBack(edit.value(), Forms.TYPED);
                    }
                }
            }
        }
        return true;
    }

    /** Any stored bytes can be shown. What is shown, and written back, is shown in the same way from then on. */
    private static void checkWayBack(final Bytes value, final Forms forms) {
        final Optional<Bytes> once = writtenBack(value, forms);
        Expect.that(
                once.flatMap(first -> writtenBack(first, forms)).equals(once),
                "a value that was written back does not change again");
    }

    /** Empty if the value is nested more deeply than a client reads, or has half of a surrogate pair. */
    private static Optional<Bytes> writtenBack(final Bytes value, final Forms forms) {
        final byte[] json =
                WireJson.encodeAnswers(List.of(new Answer.Unmet(0, new Answer.Item(null, value, Place.NONE))), forms);
        try {
            return Optional.of(((Answer.Unmet) WireJson.decodeAnswers(json, 1).get(0))
                    .current()
                    .value());
        } catch (final IOException refused) {
            return Optional.empty();
        }
    }

    @Override
    public List<byte[]> seeds() {
        return List.of("""
                [{"call":"write","map":"m","session":"s","changes":[
                  {"key":"a","value":{"json":{"b":[1,2.5]}},"ifVersion":"00000000000000010000000000000002"},
                  {"key":{"long":"7"},"value":{"typed":{"$$a":[{"$decimal":"1.50"},{"$double":"NaN"},{"$integer":"7"},
                   {"$bytes":"AQI="},{"$uuid":"123e4567-e89b-12d3-a456-426614174000"},1e-7]}}},
                  {"key":{"bytes":"AQI="},"value":{"base64":"AZ/EgiEZB8b7P7mZmZmZmpr/"}},
                  {"key":{"int":1},"value":{"base64":"AaA="},"ttlSeconds":3,"ephemeral":true}]},
                 {"call":"scan","map":"m","prefix":{"base64":"Ag==","exact":true},"after":7,
                  "since":"00000000000000010000000000000002"},
                 {"call":"acquire","session":"s","id":1,"key":"k","timeoutMs":0}]
                """.getBytes(StandardCharsets.UTF_8), """
                [{"call":"publish","topic":"t","create":true,"key":"k","value":7},
                 {"call":"read-events","topic":"t","prefix":"k","after":"00000000000000010000000000000002"},
                 {"call":"put-job","queue":"q","id":"a","value":7,"schedule":"every PT1S"},
                 {"call":"consume","queue":"q","session":"s","consumer":1,"slots":2},
                 {"call":"end-job","session":"s","consumer":1,"number":1,"ending":"FAILED","error":"e"},
                 {"call":"watch-topic","session":"s","id":1,"topic":"t"}]
                """.getBytes(StandardCharsets.UTF_8), """
                [{"call":"open-session","name":"n","timeoutMs":3000},
                 {"call":"attach","session":"s","state":"map/m","answeredBelow":2},
                 {"call":"publish","topic":"t","value":7,"session":"s","once":{"number":1,"underLock":true}},
                 {"call":"resume-session","session":"s","epoch":2,"states":["locks","queue/q"],
                  "locks":[{"id":1,"key":"k","held":true}],"consumers":[{"queue":"q","consumer":1,"slots":1,"after":1,
                  "jobs":[{"number":1,"id":"a","token":"00000000000000010000000000000002"}]}]},
                 {"call":"publish-value","session":"s","id":1,"value":"v"},
                 {"call":"get-leader","election":"e"},
                 {"call":"reserve","map":"m","session":"s","key":"a","turnMs":1500},
                 {"call":"set-limits","state":"topic/t","bytes":4194304,"events":9,"ageSeconds":60},
                 {"call":"read","map":"m","keys":["a"],"ranges":[{"prefix":"a","after":"b","limit":2}],"local":true},
                 {"call":"write","map":"m","changes":[{"key":"a/","action":"REMOVE_PREFIX"}],
                  "ranges":[{"prefix":"a","through":"b","count":1,"newest":"00000000000000010000000000000002"}],
                  "jobs":[{"queue":"q","value":7,"delaySeconds":1}],"events":[{"topic":"t","key":"k","value":7}]},
                 {"call":"get-limits","state":"map/m"}]
                """.getBytes(
                        StandardCharsets.UTF_8));
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(1024 * 1024, 1_000);
    }
}
