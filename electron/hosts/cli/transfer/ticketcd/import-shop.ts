import { stat } from 'node:fs/promises'
import { basename } from 'node:path'
import { counted } from '#shared/languages/en/format'
import type { Connection } from '../../../../cluster/etcd/model'
import type { StoredImport } from '../../../../data/keyspace/imports'
import type { Log } from '../../../../platform/logging/log'
import { readFile } from '../../../../platform/os/file-system'
import { ImportFailure } from '../../../../services/imports/failure'
import { linesOf, noAggregates, type ShopFileLine } from '../../../../services/imports/file/lines'
import { readShop } from '../../../../services/imports/file/read-shop'
import { kindOfKey } from '../../../../services/imports/file/shapes'
import {
  findImport,
  fingerprintOf,
  importInto,
  mustAsk,
  type ValidatedShop,
} from '../../../../services/imports/venue/import'
import { fullHashesAtMost } from '../../../../services/imports/venue/people'
import { openRun } from '../../../../services/imports/venue/run'
import { takeBack } from '../../../../services/imports/venue/take-back'
import { readVenueState } from '../../../../services/imports/venue/terms'
import { withCluster } from '../../cluster-access'
import { CommandFailure, type Invocation } from '../../command'
import { whyNot } from '../../file-argument'
import { commandActor, commandAuditLog } from '../../trail'
import type { Imported, TransferKind } from '../kind'
import { datesAsRead } from './as-read'
import { type ShopFlags, shopFlags, shopOptions } from './flags'
import { plainReport, reportOf } from './report'

const bytesAtMost = 200_000_000
const builtOnShown = 10

export const importShop: TransferKind['import'] = {
  help: `--as ticketcd imports TickETCD's users, events, tickets, purchases, favourites and notifications, from its generated
JSON or from etcdctl output. If any line is invalid, it is listed, nothing is written, and the exit status is 1.
If the command is interrupted, run it again to continue. Records that already exist are not written twice.

  --allow-rejected   imports the remaining lines even if some are invalid
  --currency CODE    the currency of the prices (default: the venue's)
  --time-zone ZONE   the time zone of the dates (default: the venue's)
  --dates ORDER      day-first or month-first, for dates such as 7/4/2024
  --full-hashes      fully hashes passwords now, not at first sign-in, even if there are more than ${fullHashesAtMost}
  --take-back        undoes the import of FILE, unless other data depends on it. FILE can also be an import id, such as TCD1

With --json the last line is {"kind":"ticketcd","read","written","rejected","users","events","ticketTypes","purchases","questions":[…],"ok"}.`,
  options: shopOptions,

  async run(path, invocation) {
    const flags = shopFlags(invocation)
    try {
      if (flags.takesBack) return await takeBackFile(path, invocation)
      const lines = await linesIn(path)
      if (flags.isTrial) return trialOf(lines, flags)
      return await withCluster({ ...invocation, makesFolder: true }, (connection, log) =>
        imported({ connection, log, signal: invocation.signal }, lines, flags),
      )
    } catch (error) {
      if (error instanceof ImportFailure || (error instanceof CommandFailure && error.exitStatus === 1))
        return plainReport([error.message], false)
      throw error
    }
  },
}

async function linesIn(path: string): Promise<ShopFileLine[]> {
  const unreadable = (cause: unknown) => {
    throw new CommandFailure(`${path} cannot be read: ${whyNot(cause)}.`, 1, { cause })
  }
  if ((await stat(path).catch(unreadable)).size > bytesAtMost)
    throw new CommandFailure(`${path} is larger than ${bytesAtMost / 1e6} MB. Remove its "search:" keys.`)
  const lines = linesOf(await readFile(path).catch(unreadable))
  if (!lines.some(({ key }) => kindOfKey(key))) throw noAggregates()
  return lines
}

const importerAt = (connection: Connection) => ({
  connection,
  auditLog: commandAuditLog(connection),
  by: commandActor(),
})

function unwritten(checked: ValidatedShop, flags: ShopFlags, asRead: string[] = []): Imported {
  const ok = !mustAsk(checked, flags)
  const advice =
    ok || checked.questions.every(({ id }) => id === 'date-order')
      ? []
      : ['Correct these lines, or add --allow-rejected to import the rest.']
  return reportOf(checked, {
    sentences: [...asRead, ...advice, 'Nothing was written.'],
    isWritten: false,
    ok,
  })
}

function trialOf(lines: readonly ShopFileLine[], flags: ShopFlags): Imported {
  const locale = { currency: 'EUR', timeZone: 'UTC', ...flags.locale }
  const shop = readShop(lines, locale)
  return unwritten(
    { read: lines.length, shop, questions: shop.questions },
    flags,
    datesAsRead(shop, locale.timeZone),
  )
}

async function imported(
  { connection, log, signal }: { connection: Connection; log: Log; signal: AbortSignal },
  lines: readonly ShopFileLine[],
  flags: ShopFlags,
): Promise<Imported> {
  const into = { ...importerAt(connection), venue: await readVenueState(connection, log), signal }
  const { checked, isWritten, hashesFully, record } = await importInto(into, lines, flags)
  if (mustAsk(checked, flags)) return unwritten(checked, flags)
  const sentences = isWritten
    ? notesOn(checked, record, hashesFully)
    : ['Everything in this file has already been imported.']
  return reportOf(checked, { sentences, isWritten, ok: true })
}

function notesOn({ shop }: ValidatedShop, { importId, terms }: StoredImport, hashesFully: boolean): string[] {
  const admins = shop.users.filter(({ role }) => /^\s*admin/i.test(role)).map(({ oldName }) => oldName)
  return [
    admins.length > 0 &&
      `${counted(admins.length, 'admin')} imported without admin rights: ${admins.join(', ')}. Create accounts for those who need them under Admin → Users.`,
    !hashesFully && 'Each password is stored with a fast hash until its user first signs in.',
    `Import ${importId} is complete, using ${terms.currency} and ${terms.timeZone}. Delete the file if it contains passwords.`,
  ].filter(note => note !== false)
}

async function takeBackFile(path: string, invocation: Invocation): Promise<Imported> {
  const id = /^TCD\d+$/.exec(basename(path))?.[0]
  const fingerprint = id ? undefined : fingerprintOf(await linesIn(path))
  return withCluster(invocation, async connection => {
    const { kv } = await findImport(connection, one => one.importId === id || one.fingerprint === fingerprint)
    if (!kv) throw new CommandFailure(`There is no import ${id ?? 'of this file'}, or it has been undone.`)
    const run = openRun(importerAt(connection), { kv }, invocation.signal)
    const { importId } = run.record
    const builtOn = await takeBack(run)
    if (builtOn.length === 0) return plainReport([`Import ${importId} has been undone.`], true)
    const more = builtOn.length > builtOnShown ? [`And ${builtOn.length - builtOnShown} more.`] : []
    const refusal = `Import ${importId} cannot be undone, because other data depends on it:`
    return plainReport([refusal, ...builtOn.slice(0, builtOnShown), ...more], false)
  })
}
