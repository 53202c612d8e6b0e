import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { Feed, type FeedItem } from './feed'

/** A counter, and the feed of its value. */
function counted() {
  let revision = 10
  let value = 0
  const feed = new Feed<number, number>(() => ({ epoch: 'a', revision, value }))
  return {
    feed,
    add() {
      value++
      feed.publish(++revision, value)
    },
  }
}

async function take<S, C>(items: AsyncGenerator<FeedItem<S, C>, void>, count: number) {
  const taken: FeedItem<S, C>[] = []
  while (taken.length < count) {
    const next = await items.next()
    if (next.done) break
    taken.push(next.value)
  }
  return taken
}

describe('a feed', () => {
  it('starts with the current state, then sends every change', async () => {
    const { feed, add } = counted()
    const items = feed.follow(undefined, undefined)
    const first = await take(items, 1)
    add()
    add()
    expect([...first, ...(await take(items, 2))]).toEqual([
      { kind: 'snapshot', epoch: 'a', revision: 10, value: 0 },
      { kind: 'change', revision: 11, value: 1 },
      { kind: 'change', revision: 12, value: 2 },
    ])
  })

  it('sends a reconnecting page only the changes that it missed', async () => {
    const { feed, add } = counted()
    for (let n = 0; n < 5; n++) add()
    const items = feed.follow({ epoch: 'a', revision: 13 }, undefined)
    expect(await take(items, 2)).toEqual([
      { kind: 'change', revision: 14, value: 4 },
      { kind: 'change', revision: 15, value: 5 },
    ])
  })

  it.each([
    ['another cluster', { epoch: 'b', revision: 15 }],
    ['a revision that is not reached yet', { epoch: 'a', revision: 99 }],
    ['a revision from before anything is remembered', { epoch: 'a', revision: 9 }],
  ])('starts over for a page that resumes from %s', async (_, resume) => {
    const { feed, add } = counted()
    for (let n = 0; n < 5; n++) add()
    expect(await take(feed.follow(resume, undefined), 1)).toMatchObject([{ kind: 'snapshot', revision: 15 }])
  })

  it.each([
    [109, 'snapshot', 1_110],
    [110, 'change', 111],
  ])(
    'remembers only the last thousand changes: from revision %i comes a %s',
    async (from, kind, revision) => {
      const { feed, add } = counted()
      for (let n = 0; n < 1_100; n++) add()
      const resumed = feed.follow({ epoch: 'a', revision: from }, undefined)
      expect(await take(resumed, 1)).toMatchObject([{ kind, revision }])
    },
  )

  it('starts over for a page that resumes from before a skipped change', async () => {
    const { feed, add } = counted()
    add()
    feed.skip(11)
    add()
    const resumed = feed.follow({ epoch: 'a', revision: 10 }, undefined)
    expect(await take(resumed, 1)).toMatchObject([{ kind: 'snapshot', revision: 12 }])
  })

  it('is wanted from its first reader until a minute after the last has left', async () => {
    vi.useFakeTimers({ toFake: ['performance'] })
    onTestFinished(() => void vi.useRealTimers())
    const { feed } = counted()
    expect(feed.isWanted).toBe(false)
    const items = feed.follow(undefined, undefined)
    await take(items, 1)
    vi.advanceTimersByTime(90_000)
    expect(feed.isWanted).toBe(true)
    await items.return()
    vi.advanceTimersByTime(59_000)
    expect(feed.isWanted).toBe(true)
    vi.advanceTimersByTime(1_000)
    expect(feed.isWanted).toBe(false)
  })

  it('gives a page that reads too slowly one snapshot instead of everything it missed', async () => {
    const { feed, add } = counted()
    const items = feed.follow(undefined, undefined)
    await take(items, 1)
    for (let n = 0; n < 3_000; n++) add()
    expect(await take(items, 1)).toEqual([{ kind: 'snapshot', epoch: 'a', revision: 3_010, value: 3_000 }])
  })

  it('ends and forgets the reader when its page is closed', async () => {
    const { feed } = counted()
    const gone = new AbortController()
    const items = feed.follow(undefined, gone.signal)
    await take(items, 1)
    const waiting = items.next()
    gone.abort()
    expect((await waiting).done).toBe(true)
    expect(feed.readerCount).toBe(0)
  })
})
