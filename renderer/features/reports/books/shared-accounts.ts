import { type Account, accountNames, type ChartOfAccounts } from '#shared/reports/accounts'
import { accountsText as text } from '../../../ui/text/later'

/** Xero identifies accounts by number, and QuickBooks by name. */
function sharedIn({ numbers, titles }: ChartOfAccounts): string[] {
  const sharing = (keyOf: (name: Account) => string) =>
    [...new Set(accountNames.map(keyOf))].flatMap(key => {
      const alike = accountNames.filter(name => keyOf(name) === key).map(name => text.accounts[name])
      return alike.length > 1 ? text.form.shared(alike, key) : []
    })
  return [
    ...sharing(name => numbers[name].trim()),
    ...sharing(name => titles[name]?.trim() || text.accounts[name]),
  ]
}

/** Describes the accounts that would share a number or name as a result of a change. Empty if there are none. */
export function newlyShared(seen: ChartOfAccounts, wanted: ChartOfAccounts): string {
  const accepted = sharedIn(seen)
  return sharedIn(wanted)
    .filter(sentence => !accepted.includes(sentence))
    .join(' ')
}
