declare function download(name: string, blob: Blob): void;  // figures.js
