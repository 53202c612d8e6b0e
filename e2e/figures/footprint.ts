import type { CDPSession, Page } from '@playwright/test'

/** The memory that a page uses after garbage collection. */
export interface Footprint {
  heapBytes: number
  /** The part of the heap that is machine code, which the browser compiles for frequently called functions. */
  codeBytes: number
  nodes: number
  listeners: number
}

export async function footprintOf(page: Page): Promise<Footprint> {
  const session = await page.context().newCDPSession(page)
  try {
    const heapBytes = await collectedHeap(session)
    const { nodes, jsEventListeners: listeners } = await session.send('Memory.getDOMCounters')
    return { heapBytes, codeBytes: await compiledCode(session), nodes, listeners }
  } finally {
    await session.detach()
  }
}

/** Bytes on the heap and in the buffers of typed arrays, after garbage collection. */
export async function collectedHeap(session: CDPSession): Promise<number> {
  for (let n = 0; n < 3; n++) await session.send('HeapProfiler.collectGarbage')
  const usage = (await session.send('Runtime.getHeapUsage')) as {
    usedSize: number
    backingStorageSize?: number
  }
  return usage.usedSize + (usage.backingStorageSize ?? 0)
}

interface HeapSnapshot {
  snapshot: { meta: { node_fields: string[]; node_types: [string[], ...unknown[]] } }
  nodes: number[]
}

/** The size in bytes of the code, and of V8's metadata for it, in a heap snapshot. */
async function compiledCode(session: CDPSession): Promise<number> {
  const chunks: string[] = []
  session.on('HeapProfiler.addHeapSnapshotChunk', ({ chunk }) => chunks.push(chunk))
  await session.send('HeapProfiler.takeHeapSnapshot', { reportProgress: false })
  const { snapshot, nodes } = JSON.parse(chunks.join('')) as HeapSnapshot
  const { node_fields: fields, node_types: types } = snapshot.meta
  const [type, size] = [fields.indexOf('type'), fields.indexOf('self_size')]
  const code = types[0].indexOf('code')
  let bytes = 0
  for (let at = 0; at < nodes.length; at += fields.length)
    if (nodes[at + type] === code) bytes += nodes[at + size] ?? 0
  return bytes
}
