// The worker that compiles the student's code, and never runs it. scripts/build/write-editor.mjs bundles it.
import { build, initialize } from "esbuild-wasm";
import { answerCalls } from "./answer-calls.ts";
import { compile } from "./compile.ts";
import type { CompilerCalls } from "./messages.ts";

/** esbuild's WebAssembly, deflated and in base64. The worker may not fetch it, and many hosts would not compress it. */
declare const packedEsbuild: string;

const start = async (): Promise<void> => {
  const bytes = Uint8Array.fromBase64(packedEsbuild);
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"));
  const response = new Response(stream, { headers: { "Content-Type": "application/wasm" } });
  await initialize({ wasmModule: await WebAssembly.compileStreaming(response), worker: false });
};

const started = start();

answerCalls({
  compile: (assignment, files) => started.then(() => compile(build, assignment, files)),
} satisfies CompilerCalls);
