/** Turns the configuration of a cluster into the settings of the protocol actors and links of one node. */
package io.totemic.settings;
