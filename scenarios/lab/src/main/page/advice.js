/* Turns errors into sentences that say what happened and what helps. */
function adviceFor(error, doing) {
  switch (error?.kind) {
    case 'stack':
      return doing === 'check' ? 'The text is nested too deeply.'
        : 'The simulation needed more stack than this browser has. On the command line: drydock run FILE';
    case 'memory':
      return 'The browser ran out of memory. Your text is still here. Fewer trials, a shorter duration or fewer requests need less.';
    case 'broken':
      return `The simulator stopped unexpectedly (${error.message}) and was started again. Your text is still here.`;
    case 'stopped':
      return 'The run did not respond and was ended, so it has no results.';
    case 'lab':
      return error.message;
    default:
      return `The simulator did not load: ${error?.message ?? error}`;
  }
}

const NO_LAB = 'This browser cannot run simulations: it lacks WebAssembly with garbage collection. Chrome and Edge 119, '
  + 'Firefox 120 and Safari 18.2 have it, and all later ones. You can still edit and save scenarios; the command line runs '
  + 'them: drydock run FILE';
