/* Loads the compiled lab. It is compiled once, so all workers share its machine code, and what the browser optimizes for one. */

/**
 * The functions of Lab.java that spread a run over workers.
 *
 * @typedef {object} Lab
 * @property {(name: string, text: string) => void} put
 * @property {(spare: number) => string} lend
 * @property {(id: string, share: number) => void} progress
 * @property {(id: string, result: Int8Array) => boolean} accept
 * @property {(id: string) => void} takeBack
 * @property {(yaml: string, choices: string) => void} help
 * @property {(id: string, millis: number) => Int8Array | null} helpAdvance
 * @property {() => number} helpShare
 */

/**
 * @param {BufferSource | WebAssembly.Module} source bytes, or the module that another worker has got from this function
 * @returns {Promise<{ lab: Lab, module: WebAssembly.Module }>}
 */
export async function loadLab(source) {
  const { compile } = WebAssembly;
  /** @type {WebAssembly.Module} */
  let module = source;
  // TeaVM's loader neither takes nor returns a module, so its call of the compiler is intercepted.
  WebAssembly.compile = async (...given) => {
    module = source instanceof WebAssembly.Module ? source : await compile(...given);
    return module;
  };
  try {
    const { exports } = await TeaVM.wasmGC.load(/** @type {BufferSource} */ (source));
    return { lab: exports, module };
  } finally {
    WebAssembly.compile = compile;
  }
}
