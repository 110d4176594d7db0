/* The loader's messages at their places: underlined, marked beside the line, and read out when F8 goes to them. */
import { forEachDiagnostic, lintGutter, nextDiagnostic, previousDiagnostic, setDiagnostics } from '@codemirror/lint';
import { EditorView, keymap } from '@codemirror/view';

/** Returns the offset of a place, or of the nearest one that the text has. */
export function positionOf(doc, line, column) {
  const { from, to } = doc.line(Math.min(Math.max(line, 1), doc.lines));
  return Math.min(from + Math.max(column, 1) - 1, to);
}

export function show(view, found) {
  const { doc } = view.state;
  view.dispatch(setDiagnostics(view.state, found.map(({ line, column, width, message }) => {
    const from = positionOf(doc, line, column);
    return { from, to: Math.min(from + width, doc.lineAt(from).to), severity: 'error', message };
  })));
}

function readingOut(move) {
  return view => {
    const moved = move(view);
    const { from } = view.state.selection.main;
    const messages = [];
    forEachDiagnostic(view.state, ({ message }, start) => start === from && messages.push(message));
    if (messages.length > 0) {
      const { number } = view.state.doc.lineAt(from);
      view.dispatch({ effects: EditorView.announce.of(`Line ${number}: ${messages.join('; ')}`) });
    }
    return moved;
  };
}

export const mistakes = [
  lintGutter(),
  keymap.of([{ key: 'F8', run: readingOut(nextDiagnostic), shift: readingOut(previousDiagnostic) }]),
];
