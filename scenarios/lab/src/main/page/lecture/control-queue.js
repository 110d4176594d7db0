/* Applies the changes of sliders one at a time, and skips the positions that a slider passes meanwhile. */

/** @import { BalanceControl } from './balance-control.js' */

export class ControlQueue {
  #apply;
  /** Controls that the reader has changed, and that are not applied yet. @type {Set<BalanceControl>} */
  waiting = new Set();
  isBusy = false;

  /** @param {(control: BalanceControl) => Promise<boolean>} apply gives false if the change is refused */
  constructor(apply) {
    this.#apply = apply;
  }

  /** @param {BalanceControl} changed */
  async add(changed) {
    this.waiting.add(changed);
    if (this.isBusy) {
      return;
    }
    this.isBusy = true;
    try {
      for (const control of this.waiting) {
        this.waiting.delete(control);
        if (control.command && !await this.#apply(control)) {
          this.waiting.delete(control);
          control.reset();
        }
      }
    } finally {
      this.isBusy = false;
    }
  }
}
