import { expect, it } from 'vitest'
import { NodeBook } from './nodes'

const names = ['a', 'b', 'c']
const endpointOf = (name: string) => `http://127.0.0.1/${name}`

it('counts each node once when a restore has given them new ids', async () => {
  let restoreEpoch = 'old'
  const idOf = (name: string) => `${restoreEpoch}-${name}`
  const connection = {
    members: async () =>
      names.map(name => ({
        endpoint: endpointOf(name),
        answers: true,
        memberId: idOf(name),
        version: '3.5.30',
      })),
    care: {
      members: async () =>
        names.map(name => ({ name, memberId: idOf(name), peerUrls: [], clientUrls: [endpointOf(name)] })),
      metrics: async () => '',
    },
  }
  const book = new NodeBook(connection as never, { nameOf: endpoint => endpoint })
  await book.askStatus()
  await book.askMore()
  expect(book.isOutdated).toBe(false)

  restoreEpoch = 'new'
  await book.askStatus()
  expect(book.all.map(({ name }) => name)).toEqual(names)
  expect(book.isOutdated).toBe(true)
  await book.askMore()
  expect(book.all.map(({ memberId }) => memberId)).toEqual(names.map(idOf))
})

it('measures a node again as soon as it is back, because its quota may have changed', async () => {
  let answers = true
  const connection = {
    members: async () => [{ endpoint: endpointOf('a'), answers, version: '3.5.30' }],
    care: { members: async () => [], metrics: async () => '' },
  }
  const book = new NodeBook(connection as never, { nameOf: endpoint => endpoint })
  const outdated: boolean[] = []
  for (answers of [true, true, false, true, true]) {
    await book.askStatus()
    outdated.push(book.isOutdated)
    await book.askMore()
  }
  expect(outdated).toEqual([true, false, false, true, false])
})
