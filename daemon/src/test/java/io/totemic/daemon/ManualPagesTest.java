/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.totemic.ipc.core.tool.WithoutNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The manual pages of the packages describe the options that the commands have. */
final class ManualPagesTest {

    private static final Path PAGES = Path.of("..", "packaging", "src", "main", "man");

    /** In a page, the options are in the line after each {@code .TP}. */
    private static final String DESCRIBED = "\n\\.TP\n(.*)";

    /** In a usage text, they are at the start of a line, before two blanks or a tab. */
    private static final String LISTED = "(?m)^\\s*(-.*?)(?:\\s{2}|\\t|$)";

    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--?[a-zA-Z][\\w-]*");

    /** Each command has them, so the pages may leave them out. */
    private static final Set<String> COMMON = Set.of("-h", "--help", "-V", "--version");

    @Test
    void shouldBeReadWithoutWarnings() throws IOException, InterruptedException {
        assumeThat(Path.of("/usr/bin/groff")).exists();
        final List<String> command = new ArrayList<>(List.of("/usr/bin/groff", "-man", "-ww", "-z"));
        try (Stream<Path> pages = Files.list(PAGES)) {
            pages.map(Path::toString).forEach(command::add);
        }

        final Process groff =
                new ProcessBuilder(command).redirectErrorStream(true).start();

        assertThat(new String(groff.getInputStream().readAllBytes(), UTF_8)).isEmpty();
        assertThat(groff.waitFor()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cfgtool", "cmapctl", "cpgtool", "quorumtool"})
    void shouldDescribeTheOptionsOfTheToolsOfANode(final String tool) throws IOException {
        final String usage = WithoutNode.answer(tool, List.of("-h")).output();
        final Set<String> listed = optionsIn(usage, LISTED);

        assertThat(listed).isNotEmpty();
        assertThat(optionsIn(page("corosync-" + tool), DESCRIBED))
                .containsAll(listed)
                .allSatisfy(option -> assertThat(
                                WithoutNode.answer(tool, List.of(option, "1")).errors())
                        .doesNotContain("invalid option", "unrecognized option"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"blackbox", "keygen", "notifyd"})
    void shouldDescribeTheOptionsOfCommandsWithThePrefixOfCorosync(final String command) throws IOException {
        assertThat(optionsIn(page("corosync-" + command), DESCRIBED)).isEqualTo(optionsOf(command));
    }

    @ParameterizedTest
    @ValueSource(strings = {"doctor", "lock", "node", "rekey", "renew", "setup", "supervise"})
    void shouldDescribeTheOptionsOfTheOtherCommands(final String command) throws IOException {
        final String fromThere = page("totemic").split("\n\\.SS totemic " + command + "\n", 2)[1];
        final String section = fromThere.split("\n\\.S[SH] ", 2)[0];

        assertThat(optionsIn(section, DESCRIBED)).isEqualTo(optionsOf(command));
    }

    private static Set<String> optionsOf(final String command) {
        final CommandSpec specification =
                Daemon.commandLine(command).getSubcommands().get(command).getCommandSpec();
        final Set<String> names = new TreeSet<>();
        for (final OptionSpec option : specification.options()) {
            if (!option.hidden()) {
                names.addAll(List.of(option.names()));
            }
        }
        names.removeAll(COMMON);
        return names;
    }

    /** The source of a page, with dashes as a terminal shows them. */
    private static String page(final String name) throws IOException {
        return Files.readString(PAGES.resolve(name + ".8")).replace("\\-", "-");
    }

    private static Set<String> optionsIn(final String text, final String places) {
        final Set<String> options = new TreeSet<>();
        final Matcher place = Pattern.compile(places).matcher(text);
        while (place.find()) {
            final Matcher option = OPTION.matcher(place.group(1));
            while (option.find()) {
                options.add(option.group());
            }
        }
        options.removeAll(COMMON);
        return options;
    }
}
