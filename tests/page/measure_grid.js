// Returns what is wrong with the look of a worksheet. `wanted` must be seen without scrolling.
async ([wanted, isEnlarged]) => {
  const faults = [];
  const report = (fault, each) => faults.push(`${fault}: ${each.outerHTML.slice(0, 160)}`);
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility());
  const isHit = (each) => {
    const [box] = each.getClientRects();
    const points = [box.top + 3, Math.min(box.bottom - 3, box.top + 30)];
    return points.every((y) => each.contains(document.elementFromPoint(box.x + box.width / 2, y)));
  };
  const scroller = document.querySelector(".grid-scroller");
  const nextFrame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

  scroller.scrollTo(0, 0);
  await nextFrame();
  for (const selector of wanted) {
    const [each] = shown(selector);
    if (!each) faults.push(`missing: ${selector}`);
    else if (!isHit(each)) report("out of view", each);
  }
  for (const each of shown(`html, main, .grid-side, th, td${isEnlarged ? "" : ", .grid-scroller"}`)) {
    if (each.scrollWidth > each.clientWidth + 1) report("too wide", each);
  }
  for (const each of shown("#app *").filter((one) => one.textContent.trim())) {
    if (parseFloat(getComputedStyle(each).fontSize) < 16) report("hard to read", each);
  }
  if (shown(".primary").length !== 1) faults.push("not exactly one filled button");
  if (scroller.clientHeight < innerHeight * (isEnlarged ? 0.4 : 0.7)) faults.push("too little room for rows");

  // Going up is what would put a field under the column titles.
  const fields = shown('[name^="v."]').slice(0, 10);
  for (const field of [...fields, ...[...fields].reverse()]) {
    field.scrollIntoView({ block: "nearest", inline: "nearest" });
    await nextFrame();
    if (!isHit(field)) report("covered", field);
    const code = field.closest("tbody").querySelector("th").getBoundingClientRect();
    if (code.left < scroller.getBoundingClientRect().left - 1) report("without its code", field);
  }
  return faults;
}
