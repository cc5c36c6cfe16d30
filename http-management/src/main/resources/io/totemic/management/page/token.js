// The token with which the page asks. It is kept until the tab is closed.

import {byId, setText} from "./dom.js";

const KEY = "totemic-token";
export const NOTHING_SHOWN = "Maps, queues, locks and clients are shown only with a token.";

/** The headers that send the token, if there is one. */
export function authorization() {
  const token = sessionStorage.getItem(KEY);
  return token === null ? {} : {Authorization: `Bearer ${token}`};
}

/** Shows the form for a token with that reason, and returns it. `isKnown` says that the node has taken the last one. */
export function askForToken(reason, isKnown = false) {
  byId("access").hidden = false;
  // The token would cross the network in the clear.
  byId("token-fields").hidden = !isSecureContext;
  const wrong = isKnown || sessionStorage.getItem(KEY) === null ? "" : "The node does not know this token. ";
  const hint = isSecureContext ? "" : " Open this page over HTTPS, or on the host of the node.";
  setText(byId("withheld"), wrong + reason + hint);
  return byId("access");
}

byId("access").addEventListener("submit", (event) => {
  event.preventDefault();
  sessionStorage.setItem(KEY, byId("token").value.trim());
  location.reload();
});
