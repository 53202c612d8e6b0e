import { expect, it, vi } from 'vitest'
import { ClusterFailure } from '../cluster/model'
import { quietLog as log } from '../testing/log'
import type { Book, Entry } from './book'
import { recordLater } from './record-later'

it('waits through a full store, and through the restart of its nodes', async () => {
  const failures = [
    new ClusterFailure('unavailable', 'nobody answers'),
    new ClusterFailure('refused', 'database space exceeded', 'no-space'),
  ]
  const written: Entry[] = []
  const administer = async ({ entry }: { entry: Entry }) => {
    const failure = failures.pop()
    if (failure) throw failure
    written.push(entry)
  }
  const entry = { actor: 'ines', action: 'cluster-make-room' } as Entry
  recordLater({ book: { administer } as unknown as Book, log }, entry, 20)
  await vi.waitFor(() => expect(written).toEqual([entry]), 5_000)
})
