// gRPC's TestService (doc/interop-test-descriptions.md in grpc/grpc) on the transport and the dispatcher of the etcd
// listener. The dispatcher knows only etcd's methods, so each test method runs under the name of one of those.
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import protobuf from "protobufjs";
import { Admission } from "../../../src/service/server/frontends/admission/admission.ts";
import { anonymous } from "../../../src/service/server/frontends/etcd/backend/backend.ts";
import { Dispatcher } from "../../../src/service/server/frontends/etcd/dispatcher.ts";
import { GrpcCall } from "../../../src/service/server/frontends/etcd/grpc/grpc-call.ts";
import { serveGrpc } from "../../../src/service/server/frontends/etcd/grpc/grpc-server.ts";
import type { Route } from "../../../src/service/server/frontends/etcd/grpc/routes.ts";
import { Http2Server } from "../../../src/service/server/frontends/etcd/http2/http2-server.ts";
import type { StreamHandler } from "../../../src/service/server/frontends/etcd/http2/stream-table.ts";
import type { Output } from "../../../src/service/server/frontends/etcd/service.ts";
import { Status } from "../../../src/service/server/frontends/etcd/statuses.ts";
import { timeoutMsOf } from "../../../src/service/server/frontends/etcd/timeouts.ts";

const { root } = protobuf.parse(`
  syntax = "proto3";
  message Empty {}
  message Payload { bytes body = 2; }
  message WithPayload { Payload payload = 1; }
  message Size { int32 size = 1; }
  message Status { int32 code = 1; string message = 2; }
  message AsksOne { int32 size = 2; Status status = 7; }
  message AsksMany { repeated Size sizes = 2; Status status = 7; }
`);

interface Request {
  readonly size: number;
  readonly sizes: readonly Request[];
  readonly status: { readonly code: number; readonly message: string } | null;
  readonly payload: { readonly body: Buffer };
}

const responseTo = ({ size }: Request): object => ({ payload: { body: Buffer.alloc(size) } });

const echoStatus = ({ status }: Request): void => {
  if (status !== null) throw new Status(status.code, status.message);
};

const sendAll = async (request: Request, output: Output<object>): Promise<void> => {
  echoStatus(request);
  for (const one of request.sizes) output.send(responseTo(one));
};

const service = {
  Status: async () => ({}),
  async Range(request: Request) {
    echoStatus(request);
    return responseTo(request);
  },
  RangeStream: sendAll,
  async Watch(requests: AsyncIterable<Request>, output: Output<object>) {
    for await (const request of requests) await sendAll(request, output);
  },
  async LeaseKeepAlive(requests: AsyncIterable<Request>, output: Output<object>) {
    let size = 0;
    for await (const { payload } of requests) size += payload.body.length;
    output.send({ size });
  },
};

const route = (method: keyof typeof service, kind: Route["kind"], request: string, response: string): Route => ({
  method,
  kind,
  request: root.lookupType(request),
  response: root.lookupType(response),
});

const routes = new Map([
  ["EmptyCall", route("Status", "unary", "Empty", "Empty")],
  ["UnaryCall", route("Range", "unary", "AsksOne", "WithPayload")],
  ["StreamingOutputCall", route("RangeStream", "stream", "AsksMany", "WithPayload")],
  ["FullDuplexCall", route("Watch", "duplex", "AsksMany", "WithPayload")],
  ["StreamingInputCall", route("LeaseKeepAlive", "duplex", "WithPayload", "Size")],
]);

export const startTestService = async () => {
  const options = { admission: new Admission(), isRemoved: () => false };
  const dispatcher = new Dispatcher(service as never, { identify: () => anonymous } as never, {} as never, options);
  const errors: unknown[] = [];
  const http2 = new Http2Server({
    helloMsMax: 10_000,
    onError: (error) => errors.push(error),
    onRefusal: (_, why) => errors.push(why),
  });
  const onStream: StreamHandler = (stream, headers) => {
    const found = routes.get(headers[":path"]!.replace("/grpc.testing.TestService/", ""));
    if (found === undefined) return serveGrpc(dispatcher, stream, headers, null);
    const head = { method: found.method, certificate: null, token: undefined, requiresLeader: false };
    new GrpcCall(stream, found, head, dispatcher, false).start(timeoutMsOf(headers));
  };
  const server = createServer({ pauseOnConnect: true }, (socket) => {
    socket.on("error", () => undefined);
    http2.accept(socket, onStream);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    port: (server.address() as AddressInfo).port,
    dispatcher,
    errors,
    [Symbol.dispose]() {
      http2.close();
      server.close();
    },
  };
};
