import type { Event } from '#shared/events/event'
import type { KeyValue } from '../../electron/cluster/etcd/model'
import { put } from '../../electron/cluster/etcd/txn/index'
import { keyspace } from '../../electron/data/keyspace/index'
import { startFakeCardTerminal } from '../../electron/tools/testing/fake-card-terminal/index'
import { startFakePrinter } from '../../electron/tools/testing/fake-printer/index'
import { connectTo } from './cluster'
import type { TillDriver } from './till'

export type FoyerDriver = Awaited<ReturnType<typeof fitOut>>

/**
 * Gives a till a printer and a card terminal, which it uses from its next start.
 * @param edits changes to apply to performances, keyed by name
 */
export async function fitOut(till: TillDriver, edits: Record<string, (event: Event) => Partial<Event>>) {
  const printer = await startFakePrinter()
  const device = await startFakeCardTerminal()
  const keys = connectTo(till.endpoints)
  const rewrite = async (prefix: string, textOf: (kv: KeyValue) => string | false) => {
    for await (const { kvs } of keys.pages(prefix))
      for (const kv of kvs) {
        const text = textOf(kv)
        if (text) await keys.txn({ compare: [], success: [put(kv.key, text)] })
      }
  }
  await rewrite(keyspace.terminal.prefix(), kv =>
    keyspace.terminal.encode({
      ...keyspace.terminal.read(kv),
      cardDevice: undefined,
      cardTerminal: { ...device.settings, printsAtTill: false },
      printer: {
        address: { kind: 'network', host: '127.0.0.1', port: printer.port },
        widthMm: 80,
        printsTickets: true,
        printsReceipt: false,
        opensDrawer: false,
      },
    }),
  )
  await rewrite(keyspace.event.prefix(), kv => {
    const event = keyspace.event.read(kv)
    const edit = edits[event.name]
    return edit !== undefined && keyspace.event.encode({ ...event, ...edit(event) })
  })
  keys.close()
  return {
    printer,
    device,
    async close() {
      await printer[Symbol.asyncDispose]()
      await device[Symbol.asyncDispose]()
    },
  }
}
