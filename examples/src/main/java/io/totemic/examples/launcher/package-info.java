/** Starts an example by its name, for {@code totemic example}. */
package io.totemic.examples.launcher;
