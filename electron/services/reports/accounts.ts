import type { Service } from '#shared/contract/service'
import { coded } from '#shared/languages/coded'
import { type Accounts, accountsOf } from '#shared/reports/accounts'
import type { Connection } from '../../cluster/model'
import { keyspace } from '../../keyspace'
import { withChangedFields } from '../../terminal/changed-fields'
import { type EditOptions, editRecord } from '../../terminal/edit-record'

const kind = keyspace.config.accounts
const what = coded.thing.accounts()

/** The accounts of the house's booking lines. */
export async function readAccounts(connection: Connection): Promise<Accounts> {
  const kv = await connection.get(kind.key())
  return accountsOf(kv && kind.read(kv).names)
}

export const createAccounts = (options: EditOptions): Service<'reports', 'accounts' | 'setAccounts'> => ({
  accounts: () => readAccounts(options.connection),
  async setAccounts(by, { seen, wanted }) {
    const settled = await editRecord(options, { kind, key: kind.key(), by, what }, stored => {
      const names = withChangedFields(what, { now: accountsOf(stored?.names), seen, wanted })
      if (!names) return { value: stored }
      const value = { ...stored, names: { ...stored?.names, ...names } }
      return { value, action: 'accounts-set', detail: { names } }
    })
    return accountsOf(settled?.names)
  },
})
