// The token with which the page asks. It is kept until the tab is closed.

import {byId, setText} from "./dom.js";

const KEY = "totemic-token";
const HIDDEN = {
  ring: "Maps, queues, locks and clients are shown only with a token.",
  names: "Locks are shown only with a token.",
};

/** The headers that send the token, if there is one. */
export function authorization() {
  const token = sessionStorage.getItem(KEY);
  return token === null ? {} : {Authorization: `Bearer ${token}`};
}

/** Asks for a token, unless the page sees everything that its token allows. */
export function drawToken(sight) {
  byId("access").hidden = !(sight in HIDDEN);
  // The token would cross the network in the clear.
  byId("token-fields").hidden = !isSecureContext;
  const wrong = sessionStorage.getItem(KEY) === null ? "" : "The node does not know this token. ";
  const hint = isSecureContext ? "" : " Open this page over HTTPS, or on the host of the node.";
  setText(byId("withheld"), sight in HIDDEN ? wrong + HIDDEN[sight] + hint : "");
}

byId("access").addEventListener("submit", (event) => {
  event.preventDefault();
  sessionStorage.setItem(KEY, byId("token").value.trim());
  location.reload();
});
