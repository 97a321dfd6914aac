// What a call needs of the bodies of its request and its response, in either version of HTTP.

export interface RequestBody {
  /** Call this at once. Copy the bytes that you keep. */
  read(onData: (bytes: Buffer) => void, onEnd: () => void): void;
  /** Up to one flow-control window of bytes may still arrive. */
  pause(): void;
  resume(): void;
}

export interface ResponseBody {
  readonly unsentBytes: number;
  /** `onSent` may never be called if the client leaves. */
  write(bytes: Buffer, onSent?: () => void): void;
  end(): void;
  /** Runs the action when the response is sent, or the client has left. */
  onOver(action: () => void): void;
}
