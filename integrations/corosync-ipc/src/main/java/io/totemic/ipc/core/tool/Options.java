/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Options and operands of a command line, separated as {@code getopt_long} of the GNU C library does it: letters can be
 * joined, a value can follow its letter directly, long names can be shortened, and options can follow operands.
 */
final class Options {

    /** Letter of an option that is not valid; its value is the message. */
    static final char INVALID = '?';

    /** Letter of an argument that is not an option; its value is the argument. */
    static final char OPERAND = ' ';

    /** An option, and its value if it takes one. */
    record Option(char letter, String value) {}

    /** The long name of an option. Its letter need not be valid on its own. */
    record LongName(String name, char letter) {}

    private final String program;
    private final String letters;
    private final List<LongName> longNames;
    private final List<Option> options = new ArrayList<>();

    private Options(final String program, final String letters, final List<LongName> longNames) {
        this.program = program;
        this.letters = letters;
        this.longNames = longNames;
    }

    /**
     * The options and operands in the order of the command line.
     *
     * @param program name of the tool in messages
     * @param letters the valid letters, each followed by a colon if the option takes a value
     * @param longNames the long names; if there are none, they are read as letters
     */
    static List<Option> parse(
            final String program, final String letters, final List<LongName> longNames, final List<String> arguments) {
        final Options options = new Options(program, letters, longNames);
        boolean isOver = false;
        for (final Iterator<String> left = arguments.iterator(); left.hasNext(); ) {
            final String argument = left.next();
            if (isOver || !argument.startsWith("-") || argument.equals("-")) {
                options.add(OPERAND, argument);
            } else if (argument.equals("--")) {
                isOver = true;
            } else if (argument.startsWith("--") && !longNames.isEmpty()) {
                options.addLong(argument, left);
            } else {
                options.addLetters(argument, left);
            }
        }
        return options.options;
    }

    private void addLetters(final String argument, final Iterator<String> left) {
        for (int at = 1; at < argument.length(); at++) {
            final char letter = argument.charAt(at);
            if (letter == ':' || letters.indexOf(letter) < 0) {
                addMistake("invalid option -- '" + letter + "'");
            } else if (!takesValue(letter)) {
                add(letter, "");
            } else if (at + 1 < argument.length()) {
                add(letter, argument.substring(at + 1));
                return;
            } else if (left.hasNext()) {
                add(letter, left.next());
            } else {
                addMistake("option requires an argument -- '" + letter + "'");
            }
        }
    }

    private void addLong(final String argument, final Iterator<String> left) {
        final int equals = argument.indexOf('=');
        final List<LongName> possible = possible(argument.substring(2, equals < 0 ? argument.length() : equals));
        if (possible.isEmpty()) {
            addMistake("unrecognized option '" + argument + "'");
        } else if (possible.size() > 1) {
            addMistake("option '" + argument + "' is ambiguous; possibilities: "
                    + possible.stream().map(each -> "'--" + each.name + "'").collect(Collectors.joining(" ")));
        } else {
            final LongName found = possible.get(0);
            if (!takesValue(found.letter)) {
                if (equals < 0) {
                    add(found.letter, "");
                } else {
                    addMistake("option '--" + found.name + "' doesn't allow an argument");
                }
            } else if (equals >= 0) {
                add(found.letter, argument.substring(equals + 1));
            } else if (left.hasNext()) {
                add(found.letter, left.next());
            } else {
                addMistake("option '--" + found.name + "' requires an argument");
            }
        }
    }

    /** The long names that {@code name} can stand for. */
    private List<LongName> possible(final String name) {
        final List<LongName> same =
                longNames.stream().filter(each -> each.name.equals(name)).toList();
        return same.isEmpty()
                ? longNames.stream().filter(each -> each.name.startsWith(name)).toList()
                : same;
    }

    private boolean takesValue(final char letter) {
        return letters.startsWith(":", letters.indexOf(letter) + 1);
    }

    private void addMistake(final String mistake) {
        add(INVALID, program + ": " + mistake + "\n");
    }

    private void add(final char letter, final String value) {
        options.add(new Option(letter, value));
    }
}
