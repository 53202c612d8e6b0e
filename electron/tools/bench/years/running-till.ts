import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { saleStateOf } from '#shared/events/sale-state'
import { readRunning } from '../../../cluster/data-folder/run-record'
import { inBuild } from '../../testing/built'
import { told } from '../../testing/told'
import { openWindow } from '../../testing/window'
import { pidsWith } from '../process-costs'
import type { AgedVenue } from './venues'

/** Starts the built till and three nodes for a venue, runs `work` as the admin, and then stops them all. */
export async function withTill<T>(
  { dataDir, admin }: AgedVenue,
  work: (terminal: TerminalClient, pid: number | undefined) => Promise<T>,
): Promise<T> {
  const line = [inBuild('main', 'command.js'), '--headless', '--port', '0', '--data-dir', dataDir]
  const till = spawn(process.execPath, line, { stdio: 'ignore' })
  const ended = once(till, 'close')
  try {
    let address: string | undefined
    for (; !address; address = (await readRunning(dataDir))?.address) {
      if (till.exitCode !== null) throw new Error(`The till of ${dataDir} has ended with ${till.exitCode}`)
      await pause(20)
    }
    const { terminal, close } = await openWindow(address)
    await told(terminal.system.status({}), ({ value }) => value.phase === 'selling')
    await terminal.session.signIn(admin)
    return await work(terminal, till.pid).finally(close)
  } finally {
    till.kill()
    await ended
    while ((await pidsWith(`--data-dir=${dataDir}`)).length > 0) await pause(50)
  }
}

/** Opens the `nth` event that is on sale. @returns a function that sells one ticket for it */
export async function openCounter(terminal: TerminalClient, nth = 0) {
  const list = await told(terminal.events.feed({}))
  const events = list.kind === 'snapshot' ? list.value.events : []
  const onSale = events.filter(event => saleStateOf(event, Date.now()) === 'on-sale' && event.left > 0)
  const { eventId = '' } = onSale[nth % onSale.length] ?? {}
  if (!eventId) throw new Error(`None of ${events.length} events is on sale`)
  const venue = await told(terminal.events.inventory({ eventId }))
  const [type] = venue.kind === 'snapshot' ? venue.value.ticketTypes : []
  const { priceType = '', priceMinor = 0 } = type?.prices[0] ?? {}
  return () =>
    terminal.selling.sellAtOnce({
      orderId: newId(),
      wanted: [{ eventId, ticketType: type?.type ?? '', priceType, pick: 'any', count: 1 }],
      expectedMinor: priceMinor,
      payments: [{ method: 'cash', amountMinor: priceMinor, tenderedMinor: priceMinor }],
    })
}
