// Somebody without Telegram: their page, and beside it the mailbox or messenger that tells of news.

import * as api from "./api.js";
import { avatar, el, icon } from "./dom.js";
import { t, translateNote } from "./words.js";

const LOOK_MS = 1500;
const LINK = /(https?:\/\/[\w.-]+(?::\d+)?(?:\/\S*)?)/u;

function readBase64(file) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result.split(",")[1]);
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });
}

/** One tab of messages: the person's own (`chat` is "own"), or their Zalo group's. */
export class Messages {
  constructor(owner, chat, label, writes) {
    Object.assign(this, { owner, chat, seen: -1 });
    const testid = chat === "own" ? "arrivals" : "group";
    this.list = el("div", { class: "arrivals", "data-testid": testid });
    this.node = el("div", { class: "aside", hidden: true }, this.list, writes ? this.#writer(label) : null);
    this.badge = el("span", { class: "badge", hidden: true });
    this.tab = owner.makeTab(label, this, `${testid}-tab`);
    this.tab.append(this.badge);
  }

  #writer(label) {
    const placeholder = this.chat === "own" ? t("Nhắn tin…") : t("Hỏi bot trong nhóm…");
    const field = el("textarea", { "aria-label": `${t("Nhắn trong")} ${label}`, placeholder, rows: 1, maxlength: 2000 });
    const send = async (file) => {
      const text = field.value.trim();
      if (!text && !file) return;
      field.value = "";
      try {
        await api.write(this.owner.person.id, this.chat, { text, photo: file && (await readBase64(file)) });
      } catch (error) {
        this.owner.board.complain(error.message);
      }
    };
    const form = el("form", { class: "answer" }, field, el("button", { class: "round", "aria-label": t("Gửi") }, icon("send")));
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      send();
    });
    field.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
      event.preventDefault();
      send();
    });
    if (this.chat === "own") {
      const picker = el("input", { type: "file", accept: "image/*", hidden: true, "data-testid": "zalo-photo" });
      picker.addEventListener("change", async () => {
        await send(picker.files[0]);
        picker.value = "";
      });
      const facts = { type: "button", class: "round", "aria-label": t("Gửi ảnh"), onclick: () => picker.click() };
      form.prepend(picker, el("button", facts, icon("attach")));
    }
    return form;
  }

  #drawWords(text) {
    return text.split(LINK).map((part, index) => (index % 2 ? this.owner.makeLink(part) : part));
  }

  #draw({ subject, text, at, mine, bold, has_file: hasFile }) {
    const parts = hasFile ? [`🖼 ${t("Ảnh")} `] : [];
    let position = 0;
    for (const [start, length] of bold) {
      parts.push(...this.#drawWords(text.slice(position, start)), el("strong", {}, text.slice(start, start + length)));
      position = start + length;
    }
    parts.push(...this.#drawWords(text.slice(position)));
    const time = new Date(at).toLocaleTimeString("vi", { hour: "2-digit", minute: "2-digit", timeZone: "Asia/Ho_Chi_Minh" });
    const words = el("p", { class: "words" }, ...parts);
    const head = subject ? el("b", {}, subject) : null;
    return el("div", { class: `bubble${mine ? " own" : ""}` }, head, words, el("small", {}, time));
  }

  async sync() {
    const arrived = await api.arrivals(this.owner.person.id, this.chat);
    if (arrived.length === this.seen) return;
    this.list.replaceChildren(...arrived.map((each) => this.#draw(each)));
    this.list.scrollTop = this.list.scrollHeight;
    const fresh = arrived.length - Math.max(this.seen, 0);
    this.badge.textContent = String(fresh);
    this.badge.hidden = !this.node.hidden || fresh <= 0;
    this.seen = arrived.length;
  }
}

export class Window {
  constructor(person, board) {
    Object.assign(this, { person, board });
    const { port, way, writes, path, hall, group } = person.window;
    // The same host as ours: its cookies are let in only there.
    const address = `http://${location.hostname}:${port}`;
    this.frame = el("iframe", { src: address + path, title: `${t("Trang của")} ${person.first_name}` });
    this.pageTab = this.makeTab(t("Trình duyệt"), null, "page-tab");
    this.sides = [new Messages(this, "own", t(way), writes)];
    if (group) this.sides.push(new Messages(this, "group", t(group), true));
    const close = el("button", { type: "button", class: "round", "aria-label": t("Đóng màn hình này") }, icon("close"));
    close.addEventListener("click", () => board.toggle(person.id, false));
    const words = [el("h2", { title: person.first_name }, person.first_name), el("p", {}, translateNote(person.note))];
    const header = el("header", { class: "phone-header" }, avatar(person.first_name, person.id));
    header.append(el("div", { class: "phone-words" }, ...words), close);
    const tabs = el("div", { class: "chat-tabs", role: "tablist", hidden: !way }, this.pageTab, ...this.sides.map((side) => side.tab));
    if (hall) {
      const show = () => window.open(address + hall, "_blank", "noopener");
      header.insertBefore(el("button", { type: "button", class: "primary", "data-testid": "hall", onclick: show }, t("Màn chiếu ↗")), close);
    }
    const facts = { class: "phone window", "data-testid": "column", "data-person-id": person.id };
    this.node = el("section", { ...facts, "aria-label": person.first_name }, header, tabs, this.frame, ...this.sides.map((side) => side.node));
    this.#turn(null);
  }

  /** A tab that shows a side, or the page if that is null. */
  makeTab(words, side, testid) {
    const tab = el("button", { type: "button", role: "tab", "data-testid": testid }, el("span", {}, words));
    tab.addEventListener("click", () => this.#turn(side));
    return tab;
  }

  #turn(shown) {
    this.frame.hidden = Boolean(shown);
    this.pageTab.setAttribute("aria-selected", String(!shown));
    for (const side of this.sides) {
      side.node.hidden = side !== shown;
      side.tab.setAttribute("aria-selected", String(side === shown));
    }
    if (shown) shown.badge.hidden = true;
  }

  /** On their phone the browser opens; here it is the other tab, at this person's own port. */
  makeLink(address) {
    const { pathname, search, hash } = new URL(address);
    const own = new URL(this.frame.src).origin + pathname + search + hash;
    const link = el("a", { href: own, "data-testid": "ring-link" }, address);
    link.addEventListener("click", (event) => {
      event.preventDefault();
      this.frame.src = own;
      this.#turn(null);
    });
    return link;
  }

  // What the board and the poller ask of every column ------------------------------------------

  /** As a phone does: asked to wait, it takes its time; in its turn among many it must not. */
  async sync(wait) {
    for (const side of this.sides) await side.sync();
    if (wait) await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
    return true;
  }

  interrupt() {}

  lost() {
    for (const side of this.sides) side.seen = -1;
  }

  async refreshChats() {}

  meet() {}

  async show() {}
}
