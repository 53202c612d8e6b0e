import type { SnapshotPart } from '../model'
import { classify } from './classify'
import type { Host } from './host'
import { statusOf } from './members'

/** @throws ClusterFailure if no member responds or the stream is interrupted */
export async function* readSnapshot(hosts: readonly Host[]): AsyncGenerator<SnapshotPart> {
  const host = await chooseHost(hosts)
  const client = host.clientForStream()
  const close = () => client.close()
  host.closing.addEventListener('abort', close)
  try {
    const stream = await client.snapshot()
    try {
      for await (const part of stream)
        yield { bytes: part.blob, remainingBytes: Number(part.remaining_bytes) }
    } finally {
      stream.cancel()
    }
  } catch (error) {
    throw classify(error, 'read').failure
  } finally {
    host.closing.removeEventListener('abort', close)
    close()
  }
}

async function chooseHost(hosts: readonly Host[]): Promise<Host> {
  const asked = await Promise.all(hosts.map(async host => ({ host, status: await statusOf(host) })))
  const answering = asked.filter(({ status }) => status.answers)
  const follower = answering.find(({ status }) => status.answers && !status.leader)
  const chosen = follower ?? answering[0] ?? asked[0]
  if (!chosen) throw new Error('A connection needs at least one endpoint')
  return chosen.host
}
