// A barcode scanner is a keyboard: it types a code and Enter, wherever the focus is, faster than any hand.

/** Longer than a scanner waits between two keys, in milliseconds. */
const PACE = 50;
/** No hand types so many keys in a row at that pace. */
const LEAST = 4;

/** Calls back with each code; fields that had the focus are as they were before. */
export function startScanner(scanned) {
  let code = "";
  let last = -Infinity;
  const before = new Map();
  document.addEventListener("keydown", (event) => {
    const isQuick = event.timeStamp - last < PACE;
    last = event.timeStamp;
    if (!isQuick) code = "";
    // Inside a GS1 code, a scanner types the separator of fields as Ctrl+].
    if (code && event.ctrlKey && ["Control", "]"].includes(event.key)) {
      if (event.key === "]") code += "\x1d";
      event.preventDefault();
    // Keepers of passwords type as fast as scanners.
    } else if (event.repeat || event.ctrlKey || event.altKey || event.metaKey || event.target.type === "password") {
      code = "";
    } else if (event.key === "Enter" || event.key === "Tab") {
      const read = code;
      code = "";
      if (read.length < LEAST) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      for (const [field, value] of before) {
        field.value = value;
        for (const kind of ["input", "change"]) field.dispatchEvent(new Event(kind, { bubbles: true }));
      }
      scanned(read);
    } else if (event.key?.length === 1) {
      if (!code) before.clear();
      const { target } = event;
      if (target.matches("input, select") && !before.has(target)) before.set(target, target.value);
      code += event.key;
      if (target.matches("input") || code.length === 1) return;
      // A blank would press the button that has the focus, and a slash go to the search.
      event.preventDefault();
      event.stopImmediatePropagation();
    }
  }, true);
}

/** Heard by who looks at the goods and not at the page. */
export function beep() {
  const sound = new AudioContext();
  const tone = sound.createOscillator();
  tone.frequency.value = 220;
  tone.connect(sound.destination);
  tone.onended = () => sound.close();
  tone.start();
  tone.stop(sound.currentTime + 0.25);
}
