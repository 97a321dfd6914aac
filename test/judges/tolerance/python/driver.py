"""Makes calls with grpcio. ../driver.ts describes the commands."""

import asyncio
import sys

import grpc

# Without a pool of its own, a new channel would reuse the connection of an earlier one.
OPTIONS = [("grpc.enable_http_proxy", 0), ("grpc.use_local_subchannel_pool", 1)]


async def call(channel, kind, call_id, path, request, timeout_ms, *fields):
    pairs = (field.split("=") for field in fields)
    metadata = tuple((name, bytes.fromhex(value).decode()) for name, value in pairs)
    options = {"timeout": int(timeout_ms) / 1000 or None, "metadata": metadata}
    code = 0
    try:
        if kind == "unary":
            response = await channel.unary_unary(path)(bytes.fromhex(request), **options)
            print(call_id, "message", response.hex(), flush=True)
        else:
            stream = channel.stream_stream(path)(**options)
            await stream.write(bytes.fromhex(request))
            async for response in stream:
                print(call_id, "message", response.hex(), flush=True)
    except grpc.aio.AioRpcError as error:
        code = error.code().value[0]
    except asyncio.CancelledError:
        code = 1
    print(call_id, "status", code, flush=True)


async def main():
    commands = asyncio.StreamReader(limit=2**20)
    await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(commands), sys.stdin)
    channel, calls = None, {}
    async for line in commands:
        kind, *words = line.decode().split()
        if kind == "connect":
            channel = grpc.aio.insecure_channel(words[0], options=OPTIONS)
        elif kind == "cancel":
            # The call must begin first, and so must the task in which grpcio runs it.
            for _ in range(2):
                await asyncio.sleep(0)
            calls[words[0]].cancel()
        else:
            calls[words[0]] = asyncio.create_task(call(channel, kind, *words))


asyncio.run(main())
