/* A slider or a list that a story offers. It stays the same element while its value changes, so that a drag goes on. */

export class BalanceControl {
  #options;
  #input;
  #value = make('b');

  /**
   * @param {BalanceControlJson} control
   * @param {string} side 'left' or 'right'; empty if it applies to both
   * @param {(control: BalanceControl) => void} changed
   */
  constructor({ name, slider, options }, side, changed) {
    this.#options = options;
    this.target = side ? `${side} ${name}` : name;
    /** The option that the picture shows. */
    this.shown = 0;
    this.#input = slider ? make('input', { type: 'range', min: 0, max: options.length - 1 })
      : make('select', {}, ...options.map((label, value) => make('option', { value }, label)));
    this.#input.setAttribute('aria-label', this.target);
    this.#value.setAttribute('aria-hidden', 'true');
    this.#value.style.minWidth = `${Math.max(...options.map(label => label.length)) + 0.5}ch`;
    this.#input.addEventListener('input', () => {
      this.#label();
      changed(this);
    });
    this.root = make('label', { className: 'balance-control' }, make('span', {}, name), slider ? this.#value : null, this.#input);
  }

  /** The option that the reader has chosen. */
  get chosen() {
    return Number(this.#input.value);
  }

  /** The command that makes the picture show what the reader has chosen; empty if it does. */
  get command() {
    const { chosen } = this;
    return chosen === this.shown ? '' : `set ${this.target} ${this.#options[chosen]}`;
  }

  /** Goes back to the option that the picture shows. */
  reset() {
    this.#input.value = String(this.shown);
    this.#label();
  }

  /** @param {boolean} locked */
  lock(locked) {
    this.#input.disabled = locked;
  }

  #label() {
    this.#value.textContent = this.#options[this.chosen];
    if (this.#input.type === 'range') {
      this.#input.setAttribute('aria-valuetext', this.#value.textContent);
    }
  }
}
