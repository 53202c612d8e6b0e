import type { Connection, KeyValue, Op } from '../../cluster/etcd/model'
import { nested, put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { allOrders, isOfLaterRelease, writeOrder } from '../orders'
import { isSameName, wordsOf } from './likeness'
import { asRead } from './records'

const keysAtOnce = 100

/** `Ada Byrne (director)` matches Ada Byrne. A one-word name must match the whole text. */
function isNamedIn(text: string, name: string): boolean {
  const [words, all] = [wordsOf(name), wordsOf(text)]
  return words.length > 1 ? words.every(word => all.includes(word)) : isSameName(name, text)
}

/** Removes a person's names from the holds that they own and from their guests' orders. The places and guests are kept. */
export async function forgetAsHost(connection: Connection, names: readonly string[]): Promise<void> {
  const isTheirs = (text = '') => text !== '' && names.some(name => isNamedIn(text, name))
  // A place may be sold or returned concurrently, so repeat until nothing is found.
  for (;;) {
    const steps = await rewrites(connection, isTheirs)
    if (steps.length === 0) return
    while (steps.length > 0) await connection.txn({ compare: [], success: steps.splice(0, keysAtOnce) })
  }
}

/** Runs `forgetAsHost` for many people in turn. The hosts are read once, and again only when a person is one of them. */
export function hostForgetter(connection: Connection): (names: readonly string[]) => Promise<void> {
  let hosts: string[] | undefined
  return async names => {
    hosts ??= await allHosts(connection)
    if (hosts.some(host => names.some(name => isNamedIn(host, name)))) await forgetAsHost(connection, names)
  }
}

async function allHosts(connection: Connection): Promise<string[]> {
  const hosts = new Set<string>()
  await rewrites(connection, host => {
    if (host) hosts.add(host)
    return false
  })
  return [...hosts]
}

async function rewrites(connection: Connection, isTheirs: (text?: string) => boolean): Promise<Op[]> {
  const steps: Op[] = []
  const rewrite = (kv: KeyValue, ...success: Op[]) => steps.push(nested({ compare: [asRead(kv)], success }))
  for (const kind of [keyspace.claim, keyspace.lent])
    for await (const { kvs } of connection.pages(kind.prefix()))
      for (const kv of kvs.filter(({ value }) => value.includes('"holder":'))) {
        const read = kind.decode(kv.value)
        if (read.ok && !read.readOnly && read.value.state === 'block' && isTheirs(read.value.holder))
          rewrite(kv, put(kv.key, kind.encode({ ...read.value, holder: undefined })))
      }
  for await (const record of allOrders(connection, { where: ({ value }) => value.includes('"guestOf":') }))
    if (isTheirs(record.order.guestOf) && !isOfLaterRelease(record))
      rewrite(record.kv, ...writeOrder(record.order, { ...record.order, guestOf: '' }))
  return steps
}
