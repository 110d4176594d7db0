declare function partText(name: string): Promise<string>;  // defined by parts.js
declare var withLinks: (text: string) => (string | HTMLAnchorElement)[];  // set by links.js
declare var findScenarios: Function;  // set by search.js
declare function element(id: string): HTMLElement;  // defined by views.js
declare function adviceFor(error: unknown, doing: string): string;  // defined by advice.js
declare var CureBar: typeof import('./cures.js').CureBar;
declare var Sliders: typeof import('./sliders.js').Sliders;
declare const narrow: MediaQueryList;  // defined by views.js
declare function make<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag, properties?: object, ...children: (Node | string | null)[]): HTMLElementTagNameMap[Tag];
declare function say(text: string, action?: () => unknown, label?: string): void;
