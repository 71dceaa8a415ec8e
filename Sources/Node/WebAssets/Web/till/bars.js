// The till's own barcodes: digits alone, which every layout of a keyboard types alike and which fit on 58 mm.
import { s } from "../shared/dom.js";
import { agent } from "./status.js";

/** Code 128: the widths of bars and gaps of the symbols 0 to 102. */
const SYMBOLS = `212222 222122 222221 121223 121322 131222 122213 122312 132212 221213 221312 231212 112232 122132 122231 113222 123122 123221 223211 221132
221231 213212 223112 312131 311222 321122 321221 312212 322112 322211 212123 212321 232121 111323 131123 131321 112313 132113 132311 211313
231113 231311 112133 112331 132131 113123 113321 133121 313121 211331 231131 213113 213311 213131 311123 311321 331121 312113 312311 332111
314111 221411 431111 111224 111422 121124 121421 141122 141221 112214 112412 122114 122411 142112 142211 241211 221114 413111 241112 134111
111242 121142 121241 114212 124112 124211 411212 421112 421211 212141 214121 412121 111143 111341 131141 114113 114311 411113 411311 113141
114131 311141 411131`.split(/\s/);
const [START_C, STOP, QUIET] = ["211232", "2331112", 10];

/** Of an even number of digits; the thinnest bar is two dots of a receipt printer. */
export function barcode(digits) {
  const pairs = digits.match(/../g).map(Number);
  const check = pairs.reduce((all, pair, index) => all + pair * (index + 1), 105) % 103;
  let [x, d] = [QUIET, ""];
  [...START_C + [...pairs, check].map((pair) => SYMBOLS[pair]).join("") + STOP].forEach((width, index) => {
    if (index % 2 === 0) d += `M${x} 0h${width}v48h-${width}z`;
    x += Number(width);
  });
  x += QUIET;
  return s("svg", { role: "img", "aria-label": digits, viewBox: `0 0 ${x} 48`, width: `${x / 4}mm`, height: "12mm" }, s("path", { d }));
}

/** Scanned, they end a sale by a way of payment. */
export const PAYING = new Map([["9900000000000001", "CASH"], ["9900000000000002", "CARD"]]);
/** The end of a receipt's number: day, counter, and which of the shop's databases counted. */
export const NUMBER = /(?:^|-)(\d{6})-(\d+)(?:\.(\d+))?$/;
export const RECEIPT_CODE = /^98(\d{4})(\d{6})(\d{5})(\d{3})$/;
/** The agent shortens a longer store id in receipt numbers. */
const PREFIX_MAX = 32;
/** A receipt's number without its store. */
export const SHORT_NUMBER = /^\d{6}-\d+(?:\.\d+)?$/;

/** A store's id doesn't fit into the barcode, so the barcode has a hash of it. */
const storeDigits = (store) => String([...store].reduce((all, letter) => (all * 131 + letter.charCodeAt(0)) % 9973, 0)).padStart(4, "0");

export function codeOf(number) {
  const [, day, counter, epoch = ""] = NUMBER.exec(number);
  return `98${storeDigits(agent.status.location)}${day}${counter.padStart(5, "0")}${epoch.padStart(3, "0")}`;
}

/** Returns the receipt numbers that a barcode can stand for: one for each of these stores whose hash it has. */
export function numbersOf(code, stores) {
  const [, digits, day, counter, epoch] = RECEIPT_CODE.exec(code);
  return stores.filter((store) => storeDigits(store) === digits)
    .map((store) => `${store.slice(0, PREFIX_MAX)}-${day}-${Number(counter)}${Number(epoch) ? `.${Number(epoch)}` : ""}`);
}
