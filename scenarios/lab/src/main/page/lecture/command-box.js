/* A field for commands that works like a shell's prompt: Enter empties it at once, and the arrow keys recall earlier commands. */

/**
 * @param {HTMLFormElement} form
 * @param {HTMLInputElement} field
 * @param {(command: string) => Promise<boolean>} perform runs a command after all earlier ones; gives false if it is refused
 */
export function takeCommands(form, field, perform) {
  /** The commands so far, and then what is being typed. */
  const lines = [''];
  let place = 0;
  form.addEventListener('submit', async event => {
    event.preventDefault();
    const command = field.value.trim();
    if (!command) {
      return;
    }
    // A line that was begun before this one was recalled stays in the list.
    const isDraftKept = place < lines.length - 1 && lines.at(-1);
    lines.splice(isDraftKept ? lines.length : -1, 1, command, '');
    place = lines.length - 1;
    field.value = '';
    if (!await perform(command) && !field.value) {
      // Selected, so that the next command replaces it.
      field.value = command;
      field.setSelectionRange(0, command.length);
    }
  });
  field.addEventListener('keydown', event => {
    const wanted = place + (event.key === 'ArrowUp' ? -1 : event.key === 'ArrowDown' ? 1 : NaN);
    if (wanted in lines && !event.isComposing) {
      event.preventDefault();
      if (place === lines.length - 1) {
        lines[place] = field.value;
      }
      place = wanted;
      field.value = lines[place];
    }
  });
}

globalThis.takeCommands = takeCommands;
