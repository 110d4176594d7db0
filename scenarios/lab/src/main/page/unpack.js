/* Unpacks LZMA, which makes the page a quarter smaller than gzip; browsers have no function for it. The names are those of the
   format's specification (LZMA SDK, lzma-specification.txt). */

/** Unpacks a .lzma file whose header has the size of the content. */
function unpack(packed) {
  const lc = packed[0] % 9;
  const lp = Math.floor(packed[0] / 9) % 5;
  const pb = Math.floor(packed[0] / 45);
  const size = new DataView(packed.buffer, packed.byteOffset).getUint32(5, true);
  const out = new Uint8Array(size);

  // All probabilities in one array; each part begins where the one before ends.
  const IS_MATCH = 0;
  const IS_REP = IS_MATCH + 192;
  const IS_REP_G0 = IS_REP + 12;
  const IS_REP_G1 = IS_REP_G0 + 12;
  const IS_REP_G2 = IS_REP_G1 + 12;
  const IS_REP0_LONG = IS_REP_G2 + 12;
  const POS_SLOT = IS_REP0_LONG + 192;
  const POS = POS_SLOT + 256;
  const ALIGN = POS + 128;
  const LENGTH = ALIGN + 16;
  const REP_LENGTH = LENGTH + 514;
  const LITERAL = REP_LENGTH + 514;
  const probabilities = new Uint16Array(LITERAL + (0x300 << (lc + lp))).fill(1024);

  let next = 18;
  // Not in variables, for which browsers would allocate a number at every bit: these exceed their small integers.
  const RANGE = 0;
  const CODE = 1;
  const coder = Uint32Array.of(0xffffffff, new DataView(packed.buffer, packed.byteOffset).getUint32(14));

  function normalize() {
    if (coder[RANGE] < 0x1000000) {
      coder[RANGE] <<= 8;
      coder[CODE] = coder[CODE] << 8 | packed[next++];
    }
  }

  function bit(index) {
    normalize();
    const probability = probabilities[index];
    const bound = Math.imul(coder[RANGE] >>> 11, probability) >>> 0;
    if (coder[CODE] < bound) {
      coder[RANGE] = bound;
      probabilities[index] = probability + (2048 - probability >> 5);
      return 0;
    }
    coder[RANGE] -= bound;
    coder[CODE] -= bound;
    probabilities[index] = probability - (probability >> 5);
    return 1;
  }

  function tree(start, bits) {
    let node = 1;
    for (let i = 0; i < bits; i++) {
      node = node << 1 | bit(start + node);
    }
    return node - (1 << bits);
  }

  function reverseTree(start, bits) {
    let node = 1;
    let value = 0;
    for (let i = 0; i < bits; i++) {
      const found = bit(start + node);
      node = node << 1 | found;
      value |= found << i;
    }
    return value;
  }

  function directBits(count) {
    let value = 0;
    for (let i = 0; i < count; i++) {
      normalize();
      coder[RANGE] >>>= 1;
      value <<= 1;
      if (coder[CODE] >= coder[RANGE]) {
        coder[CODE] -= coder[RANGE];
        value |= 1;
      }
    }
    return value;
  }

  function length(start, posState) {
    if (!bit(start)) {
      return 2 + tree(start + 2 + (posState << 3), 3);
    }
    return bit(start + 1) ? 18 + tree(start + 258, 8) : 10 + tree(start + 130 + (posState << 3), 3);
  }

  function distance(len) {
    const slot = tree(POS_SLOT + (Math.min(len, 5) - 2 << 6), 6);
    if (slot < 4) {
      return slot;
    }
    const bits = (slot >> 1) - 1;
    const base = (2 | slot & 1) << bits;
    return slot < 14
      ? base + reverseTree(POS + base - slot, bits)
      : base + directBits(bits - 4) * 16 + reverseTree(ALIGN, 4);
  }

  let state = 0;
  let rep0 = 0;
  let rep1 = 0;
  let rep2 = 0;
  let rep3 = 0;
  let at = 0;
  while (at < size) {
    const posState = at & (1 << pb) - 1;
    if (!bit(IS_MATCH + (state << 4) + posState)) {
      const before = at ? out[at - 1] : 0;
      const start = LITERAL + 0x300 * (((at & (1 << lp) - 1) << lc) + (before >> 8 - lc));
      let symbol = 1;
      if (state >= 7) {
        let matched = out[at - rep0 - 1];
        while (symbol < 0x100) {
          const expected = matched >> 7 & 1;
          matched <<= 1;
          const found = bit(start + (1 + expected << 8) + symbol);
          symbol = symbol << 1 | found;
          if (found !== expected) {
            break;
          }
        }
      }
      while (symbol < 0x100) {
        symbol = symbol << 1 | bit(start + symbol);
      }
      out[at++] = symbol;
      state = state < 4 ? 0 : state < 10 ? state - 3 : state - 6;
      continue;
    }
    let len;
    if (!bit(IS_REP + state)) {
      rep3 = rep2;
      rep2 = rep1;
      rep1 = rep0;
      len = length(LENGTH, posState);
      rep0 = distance(len);
      state = state < 7 ? 7 : 10;
    } else {
      if (!bit(IS_REP_G0 + state)) {
        if (!bit(IS_REP0_LONG + (state << 4) + posState)) {
          out[at] = out[at - rep0 - 1];
          at++;
          state = state < 7 ? 9 : 11;
          continue;
        }
      } else {
        let chosen = rep1;
        if (bit(IS_REP_G1 + state)) {
          chosen = rep2;
          if (bit(IS_REP_G2 + state)) {
            chosen = rep3;
            rep3 = rep2;
          }
          rep2 = rep1;
        }
        rep1 = rep0;
        rep0 = chosen;
      }
      len = length(REP_LENGTH, posState);
      state = state < 7 ? 8 : 11;
    }
    for (let from = at - rep0 - 1; len > 0; len--) {
      out[at++] = out[from++];
    }
  }
  return out;
}
