import type { Backend } from "../../backend/backend.ts";
import type { Service } from "../../service.ts";
import { EventPacer } from "./event-pacer.ts";
import { WatchStream } from "./watch-stream.ts";

export const watchService = (backend: Backend, progressMs: number): Service => {
  const pacer = new EventPacer();
  return {
    async Watch(requests, output, call) {
      await backend.readyFor(call);
      const stream = new WatchStream(backend, output, call, progressMs, pacer);
      for await (const request of requests) {
        if (request.request_union === "create_request") await stream.create(request.create_request!);
        else if (request.request_union === "cancel_request") stream.cancel(request.cancel_request!.watch_id);
        else if (request.request_union === "progress_request") stream.requestProgress();
        await stream.drained();
      }
      // The watches continue after the client has finished sending requests.
      await new Promise<void>((resolve) => call.onEnd(resolve));
    },
  };
};
