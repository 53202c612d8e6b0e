import { languageFor } from '#shared/base/house-languages'
import { catalogues } from '#shared/languages/all'
import { bookingsCsv, bookingsOf } from '#shared/reports/bookings'
import { keyspace } from '../keyspace'
import { readAccounts } from '../services/reports/accounts'
import { readNow } from '../warehouse/read-now'
import { withCluster } from './cluster-access'
import { type Command, CommandFailure } from './command'
import { givenFilter, withDays } from './report-filter'

/** `cli bookings`: prints the accountant's file. */
export const bookingsCommand: Command = {
  usage: '[--from DAY --until DAY] [--currency CODE]',
  help: `Prints the booking lines for the accountant as CSV: date, account, tax rate, amount, text. It is the file that the page
saves, with the house's accounts and in the language of its books. A debit is positive, and each day adds up to zero.

  --from, --until    first and last business day, such as 2026-11-20 (default: first sale to today)
  --currency         default: the one with the highest sales

With --json the last line is {"revision","currency","lines":[…]}, with amounts in the currency's smallest unit.`,
  options: { from: { type: 'string' }, until: { type: 'string' }, currency: { type: 'string' } },

  async run(invocation) {
    const { flags, io, positionals } = invocation
    if (positionals.length > 0) throw new CommandFailure('bookings takes its days as --from and --until.', 2)
    const given = givenFilter(invocation)
    const { page, accounts, language } = await withCluster(invocation, async (connection, log) => {
      const filter = await withDays(connection, given)
      const house = await connection.get(keyspace.config.venue.key())
      return {
        page: await readNow(connection, { names: ['bookings'], filter }, log),
        accounts: await readAccounts(connection),
        language: languageFor('books', house && keyspace.config.venue.read(house).languages),
      }
    })
    const { revision, currency, currencies, reports } = page
    const books = catalogues[flags.json ? 'en' : language]
    const lines = bookingsOf(reports[0]?.rows ?? [], accounts, books)
    if (flags.json) io.out(JSON.stringify({ revision, currency, lines }))
    else io.out(bookingsCsv(lines, currency, books).replace(/\n$/, ''))
    const others = currencies.filter(code => code !== currency)
    if (!given.currency && others.length > 0)
      io.err(`These lines are in ${currency}. Add --currency for those in ${others.join(', ')}.`)
    return 0
  },
}
