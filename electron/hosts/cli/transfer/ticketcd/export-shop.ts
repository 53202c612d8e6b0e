import { writeFile } from 'node:fs/promises'
import { counted } from '#shared/languages/en/format'
import { fromTheNewest } from '../../../../cluster/etcd/from-the-newest'
import { aggregatesOf } from '../../../../services/imports/export/aggregates'
import { recordExport } from '../../../../services/imports/export/record'
import { storedNow } from '../../../../services/imports/export/stored'
import { withCluster } from '../../cluster-access'
import { CommandFailure } from '../../command'
import { checkTarget, whyNot } from '../../file-argument'
import { commandActor, commandAuditLog } from '../../trail'
import type { TransferKind } from '../kind'

export const exportShop: TransferKind['export'] = {
  takesId: false,
  help: `export ticketcd FILE exports the venue's customers, events and sales as one JSON object in TickETCD's format. It
includes names and addresses, but no passwords.

With --json the last line is {"kind":"ticketcd","written","users","events","ticketTypes","purchases","ok"}.`,

  async run({ path }, invocation) {
    checkTarget(path)
    const stored = await withCluster(invocation, async (connection, log) => {
      await recordExport(commandAuditLog(connection), commandActor())
      return fromTheNewest(() => storedNow(connection, log))
    })
    const { aggregates, counts } = aggregatesOf(stored)
    const text = `${JSON.stringify(Object.fromEntries(aggregates), null, 2)}\n`
    await writeFile(path, text, { mode: 0o600 }).catch(cause => {
      throw new CommandFailure(`${path} cannot be written: ${whyNot(cause)}.`, 1, { cause })
    })
    return {
      lines: [`Wrote ${counted(aggregates.size, 'aggregate')} to ${path}.`],
      result: { written: aggregates.size, ...counts, ok: true },
    }
  },
}
