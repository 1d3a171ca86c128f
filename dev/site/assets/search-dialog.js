// The dialog of the search. It loads the records when it opens for the first time.
import { searchIn, term, words } from "./search.js";

const SHOWN = 20;
const EXCERPT_WORDS = 30;
const ROOT = new URL("..", import.meta.url);
const dialog = document.getElementById("search");
const input = dialog.querySelector("input");
const status = dialog.querySelector("[role=status]");
const list = dialog.querySelector("ol");
let loading;

async function load() {
  const answer = await fetch(new URL("assets/search-records.json", ROOT));
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  return searchIn(await answer.json());
}

function element(name, ...children) {
  const created = document.createElement(name);
  created.append(...children);
  return created;
}

function excerpt(text, asked) {
  const matches = (part) => words(part).some((word) => asked.has(term(word)));
  const parts = text.split(" ");
  const start = Math.max(0, parts.findIndex(matches) - 8);
  const shown = parts.slice(start, start + EXCERPT_WORDS).flatMap((part) => [matches(part) ? element("mark", part) : part, " "]);
  return element("span", start > 0 ? "… " : "", ...shown, start + EXCERPT_WORDS < parts.length ? "…" : "");
}

function hit(record, asked) {
  const title = element("strong", record.title ?? record.name);
  const link = element("a", element("small", record.above), title, excerpt(record.text ?? record.excerpt, asked));
  link.href = new URL(record.url, ROOT);
  return element("li", link);
}

async function show() {
  try {
    const search = await (loading ??= load());
    const asked = new Set(words(input.value).map(term).filter(Boolean));
    const found = search(input.value).slice(0, SHOWN);
    list.replaceChildren(...found.map((record) => hit(record, asked)));
    status.textContent = found.length === 0 && asked.size > 0 ? "Nothing was found." : "";
  } catch (error) {
    loading = undefined;
    status.textContent = `The search could not be loaded: ${error.message}`;
  }
}

function open() {
  dialog.showModal();
  input.select();
  show();
}

document.getElementById("search-open").addEventListener("click", open);
document.addEventListener("keydown", (event) => {
  if (dialog.open || !(event.key === "/" || (event.key === "k" && (event.ctrlKey || event.metaKey)))) return;
  event.preventDefault();
  open();
});
input.addEventListener("input", show);
input.form.addEventListener("submit", async (event) => {
  event.preventDefault();
  await show();
  list.querySelector("a")?.click();
});
dialog.addEventListener("click", (event) => {
  if (event.target.closest("a, button")) dialog.close();
});
dialog.addEventListener("keydown", (event) => {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!step) return;
  event.preventDefault();
  const stops = [input, ...list.querySelectorAll("a")];
  stops[stops.indexOf(document.activeElement) + step]?.focus();
});
