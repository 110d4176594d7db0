// Defined by TeaVM's runtime, which is in front of each worker's script.
declare const TeaVM: { wasmGC: { load(bytes: BufferSource): Promise<{ exports: import('./compiled.js').Lab }> } };
