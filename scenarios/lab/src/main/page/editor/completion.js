/* Proposals at the cursor, from the function that the page gives. */
import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap, startCompletion } from '@codemirror/autocomplete';
import { keymap } from '@codemirror/view';

const CURSOR = '${}';

/** Inserts a proposal and puts the cursor where the next word belongs, with the proposals for that. */
function accept(view, { insert }, from, to) {
  const at = insert.indexOf(CURSOR);
  const text = insert.replace(CURSOR, '');
  view.dispatch({
    changes: { from, to, insert: text },
    selection: { anchor: from + (at < 0 ? text.length : at) },
    userEvent: 'input.complete',
    scrollIntoView: true,
  });
  if (at >= 0 || /\s$/.test(text)) {
    startCompletion(view);
  }
}

function source(complete) {
  return async context => {
    const { state, pos } = context;
    const line = state.doc.lineAt(pos);
    const before = line.text.slice(0, pos - line.from);
    // Unasked, only a word that was begun is completed.
    if (!context.explicit && !/[\w"'.]$/.test(before)) {
      return null;
    }
    // The page says itself when its worker has failed.
    const found = await complete(state.doc.toString(), line.number, before.length + 1).catch(() => null);
    if (!found?.options.length) {
      return null;
    }
    const { from, to, options } = found;
    return {
      from: line.from + from - 1,
      to: line.from + to - 1,
      // As long as it is a plain word, the list is only narrowed down.
      validFor: /^[\w-]*$/,
      options: options.map((option, index) => ({
        ...option,
        info: option.info || undefined,
        sortText: String(index).padStart(4, '0'),
        apply: accept,
      })),
    };
  };
}

/** Puts the explanation beside the list, or on narrow screens on the side of it that is away from the cursor. */
function positionInfo(view, list, option, info, space) {
  const beside = space.right - list.right;
  if (beside > 240) {
    const top = Math.min(option.top, space.bottom - (info.bottom - info.top)) - list.top;
    return { style: `left: 100%; top: ${top}px; max-width: ${Math.min(beside, 380)}px` };
  }
  const above = list.top < view.coordsAtPos(view.state.selection.main.head).top;
  return { style: `left: 0; ${above ? 'bottom' : 'top'}: 100%; width: ${Math.min(space.right - list.left, 380)}px` };
}

export function completion(complete) {
  return [
    autocompletion({ override: [source(complete)], icons: false, positionInfo }),
    closeBrackets(),
    keymap.of([{ key: 'Tab', run: acceptCompletion }, ...closeBracketsKeymap]),
  ];
}
