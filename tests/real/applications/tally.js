// @ts-check
// What an application has seen of its cluster: errors by kind, and the longest time that somebody waited for a success.
"use strict";

/**
 * The first words of an error, without names and numbers.
 * @param {unknown} error
 */
function kindOf(error) {
  const text = error instanceof Error ? error.message || error.name : String(error);
  return text.replace(/[0-9.:]+/g, "#").split(" ").slice(0, 4).join(" ");
}

class Tally {
  constructor() {
    /** @type {Record<string, number>} */
    this.kinds = {};
    /** @type {Map<string | number, number>} */
    this.last = new Map();
    this.outage = 0;
    this.start = 0;
  }

  /** The work begins: compare.sh waits for this line before it kills anything. */
  begin() {
    this.start = Date.now();
    console.log("the work begins");
  }

  /**
   * Somebody had a success: a worker, a user, a queue.
   * @param {string | number} who
   */
  succeeded(who) {
    const now = Date.now();
    this.outage = Math.max(this.outage, now - (this.last.get(who) ?? this.start));
    this.last.set(who, now);
  }

  /** @param {unknown} error */
  failed(error) {
    this.kinds[kindOf(error)] = (this.kinds[kindOf(error)] || 0) + 1;
  }

  /** The work is over: who has waited until now waits no longer. */
  end() {
    for (const who of this.last.keys()) this.succeeded(who);
  }

  /**
   * Prints all of it in a line, and ends the process, whatever connections are open.
   * @param {Record<string, number>} losses what went wrong, beside outage and errors
   * @param {Record<string, number | string>} work how much was done: a busy machine does less
   */
  tell(losses, work) {
    const errors = Object.values(this.kinds).reduce((sum, count) => sum + count, 0);
    console.log(JSON.stringify({ ...losses, outage: this.outage, errors, kinds: this.kinds, work }));
    process.exit(0);
  }
}

/** @param {number} ms */
const pause = (ms) => new Promise((done) => setTimeout(done, ms));

module.exports = { Tally, pause };
