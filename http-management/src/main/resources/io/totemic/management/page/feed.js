// Loads a part of the page that does not come with the stream, and says when what it shows is old.

import {html, setText} from "./dom.js";
import {fetchJson} from "./live.js";
import {at, nowMs} from "./words.js";

const PATIENCE_MS = 3000;

export class Feed {
  #section;
  #notice = html("p", {class: "age attention", role: "status", hidden: true});
  /** By the clock of the node; null if nothing was loaded yet. */
  #loadedMs = null;
  #requests = 0;

  /** The notice follows the heading of that section. */
  constructor(section) {
    this.#section = section;
    section.querySelector("h2").after(this.#notice);
  }

  get isLoading() {
    return this.#requests > 0;
  }

  get isOld() {
    return !this.#notice.hidden;
  }

  /** The JSON of a route; null if the node does not give it. */
  async load(path) {
    const askedMs = nowMs();
    const late = setTimeout(() => this.isOld || this.#mark("the node has not answered yet"), PATIENCE_MS);
    this.#requests++;
    const {data, reason} = await fetchJson(path);
    this.#requests--;
    clearTimeout(late);
    if (data === null) {
      this.#mark(reason);
    } else {
      this.#loadedMs = askedMs;
      this.#notice.hidden = true;
      this.#section.classList.remove("old");
    }
    return data;
  }

  #mark(reason) {
    const age = this.#loadedMs === null ? "Not loaded" : `Old, as of ${at(this.#loadedMs)}`;
    setText(this.#notice, `${age}: ${reason}.`);
    this.#notice.hidden = false;
    this.#section.hidden = false;
    this.#section.classList.add("old");
  }
}
