import { inflateRawSync } from 'node:zlib'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { shopLimits } from '#shared/imports/ticketcd'
import { caughtUp } from '../../../terminal/caught-up'
import { found } from '../../../terminal/edit-record'
import type { Uses } from '../../../terminal/uses'
import { ImportFailure } from '../failure'
import { linesOf, type ShopFileLine } from '../file/lines'
import { kindOfKey } from '../file/shapes'
import { findImport, importInto } from './import'
import { openRun } from './run'
import { takeBack } from './take-back'

/** Files imported through the UI are small, so the import never needs to be aborted. */
const { signal } = new AbortController()

/** Imports TickETCD's data from the UI. */
export function createShopImports(
  parts: Uses<'connection' | 'replica' | 'auditLog'>,
): Service<'imports', 'bringShop' | 'takeShopBack'> {
  const { connection, auditLog } = parts
  return {
    async bringShop(by, { packed, isTrial, dates }) {
      const lines = linesIn(packed)
      if (!lines.some(({ key }) => kindOfKey(key)))
        return { state: 'unreadable', users: 0, purchases: 0, events: [], questions: [] }
      const into = { connection, auditLog, by, signal, venue: await caughtUp(parts) }
      const choices = { locale: dates ? { dates } : {}, isTrial, allowsRejected: true, hashesFully: false }
      const { checked, isKnown, isWritten } = await importInto(into, lines, choices).catch(asRefusal)
      const { users, sales, events } = checked.shop
      return {
        state: isKnown ? 'known' : isWritten ? 'written' : 'tried',
        users: users.length,
        purchases: sales.filter(sale => sale.purchase).length,
        events: events.map(({ name, date }) => ({ name, start: new Date(date.atMs).toISOString() })),
        questions: checked.questions.map(({ id, line, key }) => ({ id, line, key })),
      }
    },

    async takeShopBack(by, { importId }) {
      const { kv } = await findImport(connection, record => record.importId === importId)
      const from = { kv: found(kv, 'import', importId) }
      const undo = async () => takeBack(openRun({ connection, auditLog, by }, from, signal))
      return { isBuiltOn: (await undo().catch(asRefusal)).length > 0 }
    },
  }
}

/** Returns no lines if the file is unreadable. */
function linesIn(packed: string): ShopFileLine[] {
  try {
    return linesOf(inflateRawSync(Buffer.from(packed, 'base64'), { maxOutputLength: shopLimits.bytes }))
  } catch (error) {
    if (error instanceof ImportFailure || (error instanceof Error && 'code' in error)) return []
    throw error
  }
}

function asRefusal(error: unknown): never {
  throw error instanceof ImportFailure ? new Refusal('EDITED_MEANWHILE', { what: 'TickETCD' }) : error
}
