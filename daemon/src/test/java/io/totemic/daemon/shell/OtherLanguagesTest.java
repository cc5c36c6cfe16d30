/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.payload.PlainPayloads;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Python and Node.js as clients of a keeper, beside Java. */
@Tag("full")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class OtherLanguagesTest {
    private static final Path PYTHON = Path.of("../integrations/python").toAbsolutePath();
    private static final long SEED = Long.getLong("totemic.seed", 1);
    private static final int SAMPLES = 20;

    /** Copies each entry of the map in the first argument to the map in the second. */
    private static final String COPY_IN_PYTHON = """
            import sys, totemic
            with totemic.Client() as client:
                for key, entry in client.map(sys.argv[1]).items():
                    client.map(sys.argv[2]).put(key, entry.value)
            """;

    /** The same in the usual way of Node.js, which sends a body in chunks. */
    private static final String COPY_IN_NODE = """
            const token = require('fs').readFileSync(process.env.TOTEMIC_TOKEN_FILE, 'utf8');
            const call = (name, body) => new Promise(resolve => {
              const request = require('http').request(
                  `${process.env.TOTEMIC_SERVERS}/client/${name}?forms=typed`,
                  {method: 'POST', headers: {Authorization: 'Bearer ' + token}},
                  response => resolve(require('stream/consumers').json(response)));
              request.write(JSON.stringify(body));
              request.end();
            });
            call('scan', {map: process.argv[1]}).then(async page => {
              const changes = page.entries.map(({key, value}) => ({key, value}));
              const answer = await call('write', {map: process.argv[2], create: true, changes});
              if (answer.answer !== 'written' || page.cursor) throw new Error(JSON.stringify(answer));
            });
            """;

    private static Shell shell;

    @BeforeAll
    static void startKeeper(@TempDir final Path directory) throws Exception {
        shell = new Shell(directory);
    }

    @AfterAll
    static void stopKeeper() {
        shell.close();
    }

    private static void run(final String... command) throws Exception {
        final List<String> line = new ArrayList<>(List.of("env", "PYTHONDONTWRITEBYTECODE=1", "PYTHONPATH=" + PYTHON));
        line.addAll(List.of(command));
        final Shell.Result result = Shell.finish(shell.start(line), "");
        assertThat(result.status()).as(result.errors()).isZero();
    }

    @SuppressWarnings("unchecked") // each sample is given to the codec of its own class
    private static PayloadCodec<Object> codecOf(final Class<?> type) {
        return (PayloadCodec<Object>) PlainPayloads.codecOf(PayloadType.of(type));
    }

    private static Map<Long, byte[]> map(final String name) {
        return shell.client
                .map(name, PlainPayloads.codecOf(PayloadType.of(Long.class)), PayloadCodec.BYTES)
                .asMap();
    }

    /** The keys are neighbours that JavaScript could not tell apart as numbers. */
    @Test
    void shouldGetEachTypeBackFromPythonAndFromNode() throws Exception {
        record Sample(Long key, Object value, PayloadCodec<Object> codec) {}
        final List<Sample> samples = new ArrayList<>();
        new Samples(SEED).all().forEach((type, next) -> {
            final PayloadCodec<Object> codec = codecOf(type);
            IntStream.range(0, SAMPLES)
                    .forEach(any -> samples.add(new Sample((1L << 53) + samples.size(), next.get(), codec)));
        });
        final Map<Long, byte[]> written = map("from Java");
        samples.forEach(sample -> written.put(sample.key, sample.codec.encode(sample.value)));

        run("python3", "-c", COPY_IN_PYTHON, "from Java", "from Python");
        run("node", "-e", COPY_IN_NODE, "from Java", "from Node");

        for (final String name : List.of("from Python", "from Node")) {
            final Map<Long, byte[]> read = new HashMap<>(map(name));
            assertThat(read).hasSameSizeAs(samples);
            for (final Sample sample : samples) {
                assertThat(sample.codec.decode(read.get(sample.key)))
                        .as("%s, with -Dtotemic.seed=%d", name, SEED)
                        .usingRecursiveComparison()
                        .withStrictTypeChecking()
                        .withEqualsForType(Objects::equals, Double.class)
                        .withEqualsForType(Objects::equals, Float.class)
                        .isEqualTo(sample.codec.decode(sample.codec.encode(sample.value)));
            }
        }
    }
}
