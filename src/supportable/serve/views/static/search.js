// The search of the static site: the rule of serve/policies.py, on the phrases that each row carries. Until then the tables are hidden.
"use strict";
const form = document.querySelector("form[data-fillers]");

function sought(text) {
  const fillers = form.dataset.fillers.split(" ");
  const groups = [];
  for (const word of text.toLowerCase().replace(/(?<=\d)(?:\.\d+)+/g, "").match(/[\p{L}\p{N}]+/gu) ?? []) {
    if (groups.length && /^\d/.test(word)) groups.at(-1).push(word);
    else if (!fillers.includes(word)) groups.push([word]);
  }
  return groups;
}

function search(event) {
  event.preventDefault();
  const groups = sought(form.elements.words.value);
  let found = 0;
  for (const table of document.querySelectorAll(".found-table")) {
    const before = found;
    for (const row of table.querySelectorAll("[data-phrases]")) {
      const phrases = row.dataset.phrases.split("|").map((one) => one.split(" "));
      row.hidden = !groups.every((group) => phrases.some((one) => group.every((word) => one.includes(word))));
      found += !row.hidden;
    }
    table.hidden = found === before || !groups.length;
  }
  document.querySelector("#packs").hidden = groups.length > 0;
  document.querySelector("[role=status]").textContent = groups.length
    ? `${found} ${found === 1 ? "row" : "rows"} found. A combination that no table lists is not necessarily supported.`
    : "";
}

if (form) {
  form.hidden = false;
  form.addEventListener("input", search);
  form.addEventListener("submit", search);
}
