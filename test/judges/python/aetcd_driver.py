"""Uses aetcd as applications do. The store is named by ETCDCTL_ENDPOINTS."""

import asyncio
import os
import sys
import unittest
from urllib.parse import urlparse

import aetcd

ENDPOINTS = [urlparse(endpoint) for endpoint in os.environ["ETCDCTL_ENDPOINTS"].split(",")]


class Aetcd(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self):
        self.one, self.other = [
            await self.enterAsyncContext(aetcd.Client(host=url.hostname, port=url.port, timeout=30)) for url in ENDPOINTS[:2]
        ]

    async def take(self, events, count):
        events = aiter(events)
        return [await asyncio.wait_for(anext(events), 30) for _ in range(count)]

    async def test_keys(self):
        for key in (b"k/b", b"k/a", b"k/\xff"):
            await self.one.put(key, b"\x00old")
        self.assertEqual((await self.one.put(b"k/a", b"new", prev_kv=True)).prev_kv.value, b"\x00old")
        found = await self.other.get(b"k/a")
        self.assertEqual((found.value, found.version), (b"new", 2))
        listed = await self.other.get_prefix(b"k/", sort_order="descend", sort_target="mod")
        self.assertEqual([entry.key for entry in listed], [b"k/a", b"k/\xff", b"k/b"])
        self.assertEqual((await self.one.delete_prefix(b"k/")).deleted, 3)
        self.assertIsNone(await self.other.get(b"k/a"))

    async def test_transactions(self):
        await self.one.put(b"t", b"1")
        self.assertTrue(await self.one.replace(b"t", b"1", b"2"))
        self.assertFalse(await self.other.replace(b"t", b"1", b"3"))
        steps = self.one.transactions
        succeeded, responses = await self.one.transaction(
            compare=[steps.version(b"t") > 2], success=[steps.delete(b"t")], failure=[steps.get(b"t")]
        )
        self.assertEqual((succeeded, responses[0][0][0]), (False, b"2"))

    async def test_watch(self):
        first = (await self.one.put(b"w/1", b"past")).header.revision
        watch = await self.other.watch_prefix(b"w/", start_revision=first)
        await self.one.put(b"w/2", b"live")
        await self.one.delete(b"w/1")
        seen = [(event.kind, event.kv.key) for event in await self.take(watch, 3)]
        self.assertEqual(seen, [("PUT", b"w/1"), ("PUT", b"w/2"), ("DELETE", b"w/1")])
        await watch.cancel()

    async def test_watch_of_compacted_history(self):
        first = (await self.one.put(b"c", b"1")).header.revision
        last = (await self.one.put(b"c", b"2")).header.revision
        await self.one.compact(last)
        with self.assertRaises(aetcd.RevisionCompactedError) as raised:
            await self.take(await self.one.watch(b"c", start_revision=first), 1)
        self.assertEqual(raised.exception.compacted_revision, last)

    async def test_lease_with_a_chosen_id(self):
        lease = await self.one.lease(60, lease_id=2**62 + 1)
        await self.one.put(b"l", b"", lease=lease)
        self.assertEqual((await self.other.get(b"l")).lease, 2**62 + 1)
        self.assertEqual((await lease.refresh()).TTL, 60)
        self.assertEqual((await lease.granted_ttl(), list(await lease.keys())), (60, [b"l"]))
        await lease.revoke()
        self.assertIsNone(await self.other.get(b"l"))

    async def test_lock(self):
        holder, waiter = self.one.lock(b"lock", ttl=60), self.other.lock(b"lock", ttl=60)
        self.assertTrue(await holder.acquire())
        self.assertFalse(await waiter.acquire(timeout=1))
        waiting = asyncio.create_task(waiter.acquire(timeout=30))
        await holder.release()
        self.assertTrue(await waiting)

    async def test_members_and_status(self):
        members = [member async for member in self.one.members()]
        self.assertEqual(len(members), len(ENDPOINTS))
        self.assertIn((await self.one.status()).leader.id, [member.id for member in members])


unittest.main(testRunner=unittest.TextTestRunner(sys.stdout))
