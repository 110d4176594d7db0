/** Something that the search can find: the beginning of a page, a section, or a row that defines a key, option or measure. */
interface ManualEntry {
  kind: 'page' | 'section' | 'row';
  address: string;
  title: string;
  /** Other words by which readers look for it, separated by commas. */
  keywords: string;
  /** The page and the section that it is in. */
  above: string;
  text: string;
}

/** Set by entries.js, which the build writes. */
declare var manualEntries: ManualEntry[];

interface LunrIndex {
  query(build: (query: { term(term: string, options: object): void }) => void): { ref: string, score: number }[];
}

/** Set by ranking.js. */
declare var ranking: {
  WORD: RegExp;
  termsOfWord(word: string): string[];
  buildIndex(): Promise<LunrIndex>;
  find(index: LunrIndex, query: string): ManualEntry[];
};

/** The parts of lunr that the search uses. */
declare var lunr: {
  Builder: new () => {
    b(weightOfLength: number): void;
    field(name: string, options: { boost: number }): void;
    add(document: Record<string, number | string | string[]>): void;
    build(): LunrIndex;
  };
  Token: new (word: string) => object;
  stemmer(token: object): object;
  stopWordFilter(token: object): object | undefined;
};
