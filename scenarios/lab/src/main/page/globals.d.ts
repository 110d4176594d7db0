declare function partText(name: string): Promise<string>;  // defined by parts.js
