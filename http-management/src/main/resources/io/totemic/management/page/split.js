// Asks the node what a split of the network would mean. It only calculates.

import {byId, html} from "./dom.js";
import {fetchJson} from "./live.js";
import {nodes as named, sentence} from "./words.js";

export class Split {
  /** Ids of the members that are cut off in the question. */
  cutOff = new Set();

  #members = [];
  #onChange;
  #asked = "";

  /** `onChange` is called when other nodes are cut off. */
  constructor(onChange) {
    this.#onChange = onChange;
    byId("heal").addEventListener("click", () => {
      this.cutOff.clear();
      this.#changed();
      byId("split-title").scrollIntoView({block: "nearest"});
    });
  }

  /** Cuts a member off, or connects it again. */
  toggle(id) {
    if (!this.cutOff.delete(id)) {
      this.cutOff.add(id);
    }
    this.#changed();
  }

  /** The ring has these members now. */
  update(members, ringId) {
    this.#members = members;
    for (const id of [...this.cutOff].filter((each) => !members.includes(each))) {
      this.cutOff.delete(id);
    }
    this.#ask(ringId);
  }

  #changed() {
    this.#asked = "";
    this.#onChange();
  }

  async #ask(ringId) {
    const parts = [this.#members.filter((id) => !this.cutOff.has(id)), [...this.cutOff].sort((a, b) => a - b)].filter(
      (part) => part.length > 0,
    );
    const isSplit = this.cutOff.size > 0;
    byId("heal").hidden = !isSplit;
    byId("split-hint").hidden = isSplit;
    const question = isSplit ? parts.map((part) => part.join(",")).join("|") : "";
    if (this.#asked === ringId + question) {
      return;
    }
    this.#asked = ringId + question;
    const answer = isSplit ? (await fetchJson(`cluster/quorum?split=${encodeURIComponent(question)}`)).data : null;
    if (this.#asked === ringId + question) {
      byId("parts").replaceChildren(...(answer?.parts ?? []).map(forecast));
    }
  }
}

function forecast(part) {
  const isQuorate = part.verdict.quorate;
  const [condition, other] = part.withDevice
    ? ["If the quorum device chooses this part", part.withDevice]
    : ["After the window of last_man_standing", part.afterWindow];
  const later =
    other && other.quorate !== isQuorate ? html("p", {class: "later"}, `${condition}: ${other.explanation}.`) : null;
  return html(
    "article",
    {class: isQuorate ? "part keeps" : "part loses"},
    html("h3", {}, `${sentence(named(part.nodes))} ${verb(part.nodes, isQuorate)}`),
    html("p", {}, `${sentence(part.verdict.explanation)}.`),
    later,
  );
}

function verb(nodes, isQuorate) {
  const isOne = nodes.length === 1;
  return isQuorate ? (isOne ? "continues" : "continue") : isOne ? "stops" : "stop";
}
