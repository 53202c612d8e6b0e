import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { vi } from 'vitest'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { connect } from '../../../cluster/etcd/connection'
import { defaultNamespace } from '../../../data/keyspace'
import { noLog } from '../../../platform/logging'
import { admin, patiently } from '../packages/user'
import { cash, newSale, seats } from '../terminal'
import { openSmallVenue } from '../venue'
import { openWindow } from '../window'
import type { WineProgram } from './program'
import type { Windows } from './windows'

export interface WineTill extends WineProgram {
  address: string
  endpoints: string[]
  /** Calls the till's procedures, as its page does. */
  terminal: TerminalClient
  /** Creates the admin and the small venue in a new data folder, and signs in. */
  setUp(): Promise<void>
  signIn(): Promise<void>
  /** Sells one seat in the small venue for cash. @returns the order's id */
  sell(seat: number): Promise<string>
}

/**
 * Starts a headless till with one node, and waits until it responds.
 * @param dataDir a Windows path
 * @param command the package's command, with any further flags
 */
export async function startTill(
  windows: Windows,
  dataDir: string,
  command = windows.command(),
): Promise<WineTill> {
  const program = windows.start([...command, '--headless', '--nodes', '1', '--data-dir', dataDir])
  const reach = async () => {
    const record = await readFile(join(windows.path(dataDir), 'run.json'), 'utf8')
    const { address, endpoints } = JSON.parse(record) as Pick<WineTill, 'address' | 'endpoints'>
    if (!endpoints) throw new Error('The cluster has not started.')
    const { terminal, close } = await openWindow(address)
    await terminal.system.welcome().catch(error => close().then(() => Promise.reject(error)))
    return { address, endpoints, terminal }
  }
  const reached = await vi
    .waitFor(() => (program.hasEnded() ? undefined : reach()), patiently)
    .catch(() => {})
  if (!reached) throw new Error(`The till did not start. It said: ${program.output()}`)
  const { terminal, endpoints } = reached
  const signIn = async () => void (await terminal.session.signIn(admin))
  return {
    ...program,
    ...reached,
    signIn,
    async setUp() {
      await terminal.session.setUp({ operationId: newId(), name: 'Ada', ...admin })
      const keys = connect({ endpoints, namespace: defaultNamespace, seed: 'test', log: noLog })
      await openSmallVenue(keys).finally(() => keys.close())
      await signIn()
    },
    async sell(seat) {
      const ids = newSale()
      await vi.waitFor(() => terminal.selling.hold({ ...ids, wanted: seats(seat) }), patiently)
      await terminal.selling.commit({ ...ids, payments: cash(40_00) })
      return ids.orderId
    },
  }
}
