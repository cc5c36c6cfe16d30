// Shows the ring as the node that serves this page sees it.

import {byId, html, setText} from "./dom.js";
import {Feed} from "./feed.js";
import {drawGroups} from "./groups.js";
import {drawHistory} from "./history.js";
import {drawLinks} from "./links.js";
import {listen} from "./live.js";
import {Plots} from "./plots.js";
import {Ring} from "./ring.js";
import {Split} from "./split.js";
import {drawState} from "./state.js";
import {askForToken, NOTHING_SHOWN} from "./token.js";
import {drawVotes} from "./votes.js";
import {at, length, nowMs, sentence, setClock} from "./words.js";

const COLOURS = {ok: "%231d7f56", warning: "%23b26a00", critical: "%23c2352b", gone: "%23808a90"};

let picture = null;
let plottedJournal = null;
let listedEvent = null;
const ratesFeed = new Feed(byId("rates"));
const historyFeed = new Feed(byId("history"));
const plots = new Plots(byId("plots"));
const split = new Split(() => draw());
const ring = new Ring(byId("diagram"), (id) => split.toggle(id));

function draw() {
  if (picture === null) {
    return;
  }
  split.update(picture.ring.members, picture.ring.ringId);
  ring.draw(picture, split.cutOff);
}

function marginOf({mayFail, mayFailWithDevice}) {
  const failures = (count) =>
    count === 1 ? " Any one node may still fail" : ` Any ${count} nodes may still fail at once`;
  if (mayFail === null) {
    return "";
  }
  const withDevice =
    mayFailWithDevice > mayFail ? `${failures(mayFailWithDevice)}, if the quorum device votes for the rest.` : "";
  return mayFail > 0 ? `${failures(mayFail)}.${withDevice}` : withDevice || " The next node that fails may cost it.";
}

function drawVerdict({status, zone}) {
  const {level, quorum, nodes} = status;
  document.body.dataset.level = level;
  setText(byId("sentence"), `${sentence(status.verdict)}.`);
  const margin = marginOf(quorum);
  setText(byId("reason"), quorum.state === "pending" ? "" : `${sentence(quorum.explanation)}.${margin}`);
  byId("warnings").replaceChildren(
    ...[...status.links, ...status.warnings].map((text) => html("li", {}, sentence(text))),
  );
  const up = nodes.filter((node) => node.isUp).length;
  // Read aloud only when it changes, unlike the sentence with its running times.
  setText(byId("announcement"), `${up} of ${nodes.length} nodes up, ${quorum.state}`);
  const self = nodes.find((node) => node.nodeId === status.node);
  setText(byId("cluster"), status.ring.cluster);
  setText(byId("self"), `seen by node ${status.node}${self?.name ? ` (${self.name})` : ""}`);
  setText(byId("zone"), `times in ${/^[+-]/.test(zone) ? "UTC" : ""}${zone}`);
  mark(level, `${up}/${nodes.length} ${status.ring.cluster || "Totemic"}`);
}

/** Shows the level in the tab of the browser. */
function mark(level, title) {
  document.title = title;
  const shape =
    "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'><circle cx='8' cy='8' r='5.5'" +
    ` fill='none' stroke='${COLOURS[level]}' stroke-width='4'/></svg>`;
  document.querySelector("link[rel=icon]").href = `data:image/svg+xml,${shape}`;
}

function connected(text, isLive) {
  document.body.classList.toggle("gone", !isLive);
  setText(byId("connection"), text);
  if (!isLive) {
    setText(byId("announcement"), "The node does not answer");
  }
}

/** The node has all samples. Whenever this page may have missed one, it asks for them. */
async function drawRates({journal, ring: {rates}}) {
  if (journal === plottedJournal && !ratesFeed.isOld && plots.isNext(rates)) {
    plots.add(rates);
  } else if (!ratesFeed.isLoading) {
    const all = await ratesFeed.load("cluster/rates");
    if (all !== null) {
      plottedJournal = journal;
      plots.reset(all.samples);
    }
  }
}

async function drawChanges({journal, lastEvent, status}) {
  const event = `${journal}-${lastEvent}`;
  if (event !== listedEvent && !historyFeed.isLoading) {
    const history = await historyFeed.load("cluster/history");
    if (history !== null) {
      listedEvent = event;
      drawHistory(history, status);
      // Something may have happened during the request.
      drawChanges(picture);
    }
  }
}

listen({
  onPicture(next, sight) {
    picture = next;
    setClock(next.status.atMs, next.zone);
    connected("live", true);
    drawVerdict(next);
    if (!document.hidden) {
      draw();
      drawVotes(next);
      drawLinks(next);
      drawGroups(next);
      drawState(next, sight);
      drawRates(next);
      drawChanges(next);
    }
  },
  onPaused() {
    document.body.classList.add("gone");
    setText(byId("connection"), "paused");
  },
  onTrouble(reason) {
    connected("no answer", false);
    setText(byId("sentence"), "The node does not respond.");
    setText(byId("reason"), `${sentence(reason)}.`);
    mark("gone", "Totemic: no answer");
  },
  onRefused(reason) {
    connected("refused", false);
    document.body.classList.add("refused");
    setText(byId("sentence"), "The node wants a token.");
    setText(byId("announcement"), "The node wants a token");
    setText(byId("reason"), `${sentence(reason)}.`);
    askForToken(NOTHING_SHOWN);
  },
  onGone(silentMs) {
    connected("trying again", false);
    const name = picture === null ? "The node" : `Node ${picture.status.node}`;
    setText(byId("sentence"), `${name} does not answer.`);
    setText(
      byId("reason"),
      picture === null
        ? ""
        : `It was last heard at ${at(nowMs())}, ${length(silentMs)}` +
            " ago. What you see below is how it was then. The page continues by itself when the node is back.",
    );
    byId("warnings").replaceChildren();
    mark("gone", "Totemic: no answer");
  },
});
