import type protobuf from "protobufjs/light.js";
import { codecOf } from "../schema/codec.ts";
import { grpcPathOf, type MethodName, methodNames, methods } from "../schema/methods.ts";

export interface Route {
  readonly method: MethodName;
  readonly kind: "unary" | "stream" | "duplex";
  readonly request: protobuf.Type;
  readonly response: protobuf.Type;
}

/** The methods by their paths in gRPC. */
export const routes: ReadonlyMap<string, Route> = new Map(
  methodNames.map((method) => {
    const [, kind, request, response] = methods[method];
    return [grpcPathOf(method), { method, kind, request: codecOf(request), response: codecOf(response) }];
  }),
);
