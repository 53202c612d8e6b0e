import { actorOf } from '#shared/api/api-keys'
import type { PaymentMethod } from '#shared/orders/order'
import { type Account, accountNames, owedAccounts } from '#shared/reports/accounts'

/*
 * The books; docs/office/accounts.md has their rules. Everything that happens is a transfer from one account to another, so
 * each day balances. An order's money goes to `deposits` first, and from there to what it buys. So that account keeps
 * only what has bought nothing yet.
 */

const quoted = (texts: readonly string[]) => texts.map(text => `'${text}'`).join(', ')

/** The till whose devices took each payment. Guests pay at the card terminal of the window's host; programs at none. */
const takenAt = `
  SELECT shift, method, currency, day, happened_at, amount_minor, rounding_minor,
    CASE WHEN seller LIKE '${actorOf({ name: '%' }).username}' THEN terminal_id
      ELSE coalesce(hosted_by, terminal_id) END AS terminal_id
  FROM (FROM payments UNION ALL FROM stray_charges) LEFT JOIN terminals USING (terminal_id)`

const accountByMethod: Partial<Record<PaymentMethod, Account>> = {
  cash: 'cash',
  card: 'card',
  transfer: 'bank',
  gift: 'giftsOwed',
}
const ofMethod = `CASE method ${Object.entries(accountByMethod)
  .map(([method, account]) => `WHEN '${method}' THEN '${account}'`)
  .join(' ')} ELSE 'otherMoney' END`

/** The accounts whose amounts include tax, and so name its rate. */
const taxed: Account[] = ['ticketsOwed', 'tickets', 'fees', 'articles']

/** Each part is an SQL expression, but for the accounts, which may also be plain names. */
interface Transfer {
  from: string
  debit: string
  credit: string
  amount: string
  day?: string
  rate?: string
  /** What both lines say. By default, each names its account. */
  what?: string
  detail?: string
}

const transfers: Transfer[] = [
  { from: 'payments', debit: ofMethod, credit: 'deposits', amount: 'amount_minor' },
  { from: 'payments', debit: 'cash', credit: 'rounding', amount: 'rounding_minor' },
  { from: 'stray_charges', debit: ofMethod, credit: 'dueBack', amount: 'amount_minor' },
  { from: 'deposits', debit: 'dueBack', credit: 'deposits', amount: 'due_minor' },
  { from: 'by_event', debit: 'dueBack', credit: 'deposits', amount: 'due' },
  { from: 'by_event', debit: 'deposits', credit: 'fees', amount: 'fees', rate: 'tax_rate' },
  ...[
    { debit: 'deposits', credit: 'tickets', amount: 'kept - fees - ahead' },
    { debit: 'deposits', credit: 'ticketsOwed', amount: 'ahead' },
    { debit: 'ticketsOwed', credit: 'tickets', amount: 'ahead', day: 'performed_on', what: "'performed'" },
  ].map(own => ({ ...own, from: 'by_event', rate: 'tax_rate', detail: 'event' })),
  ...[
    { from: "goods WHERE kind = 'article'", credit: 'articles', rate: 'tax_rate', detail: 'name' },
    { from: "goods WHERE kind = 'gift'", credit: 'giftsOwed', what: "'gift-cards'" },
  ].map(own => ({ ...own, debit: 'deposits', amount: 'paid_minor' })),
  {
    from: 'issued_gifts',
    debit: 'giftsIssued',
    credit: 'giftsOwed',
    amount: 'amount_minor',
    what: "'giftsIssued'",
  },
  {
    from: 'movements WHERE from_account <> to_account',
    debit: 'to_account',
    credit: 'from_account',
    amount: 'amount_minor',
    what: "if(reverses > 0, 'reversal', kind)",
    detail: "trim('#' || number || if(reverses > 0, ' (#' || reverses || ')', '') || ' ' || reason)",
  },
  {
    from: 'payouts',
    debit: 'promoters',
    credit: 'bank',
    amount: 'amount_minor',
    what: "'promoter'",
    detail: 'paper',
  },
  {
    from: 'counts LEFT JOIN cash_taken USING (shift, currency)',
    debit: 'account',
    credit: 'differences',
    amount: 'found_minor - coalesce(taken, 0)',
    what: "'differences'",
    detail: "'Z ' || z",
  },
]

const account = (given: string) => (accountNames.some(name => name === given) ? `'${given}'` : given)

const selecting = ({ from, debit, credit, amount, day = 'day', rate, what, detail }: Transfer) => `
      SELECT currency, ${day} AS day, ${account(debit)} AS debit, ${account(credit)} AS credit, ${rate ?? 'NULL'} AS rate,
        ${what ?? 'NULL'} AS what, ${detail ?? 'NULL'} AS detail, sum(${amount}) AS amount
      FROM ${from} GROUP BY ALL`

/** `lines`: both sides of every transfer, a debit above zero. A performance counts on the day that it has now. */
const lines = `
    , by_event AS MATERIALIZED (
        SELECT own.*, coalesce(events.day, event_day) AS performed_on, CASE WHEN own.day < performed_on THEN owed ELSE 0 END AS ahead,
          coalesce(name || ', ' || events.day, event_id) AS event
        FROM (
          SELECT currency, day, event_id, event_day, tax_rate, sum(paid_minor) + sum(due_minor) AS kept, sum(due_minor) AS due,
            sum(fee_minor) AS fees, sum(owed_minor) AS owed
          FROM tickets GROUP BY ALL) AS own LEFT JOIN events USING (event_id)),
      cash_taken AS (
        SELECT shift, currency, sum(amount_minor + rounding_minor) AS taken FROM payments WHERE method = 'cash' GROUP BY ALL),
      transfers AS (${transfers.map(selecting).join(' UNION ALL ')}),
      lines AS (
        SELECT day, unnest([debit, credit]) AS account, unnest([amount, -amount]) AS amount, rate, what, detail
        FROM transfers WHERE currency = $currency)`

const inOrder = (names: readonly Account[]) => `list_position([${quoted(names)}], account)`

/** The queries of the reports about money and accounts; see queries.ts. They know no filter but days and currency. */
export const bookQueries = {
  'by-shift': `
    SELECT shift, terminal_id, coalesce(name, terminal_id), method, sum(amount_minor + rounding_minor)
    FROM (${takenAt}) LEFT JOIN terminals USING (terminal_id)
    WHERE currency = $currency AND day BETWEEN $from::DATE AND $until::DATE AND amount_minor <> 0
    GROUP BY ALL ORDER BY ALL`,
  'card-payments': `
    SELECT terminal_id, happened_at, amount_minor FROM (${takenAt})
    WHERE method = 'card' AND currency = $currency AND day = $until::DATE AND amount_minor <> 0 ORDER BY ALL`,
  bookings: `${lines}
    SELECT * FROM (
      SELECT day, account, CASE WHEN account IN (${quoted(taxed)}) THEN rate END AS rate, sum(amount) AS amount,
        CASE account WHEN 'deposits' THEN account ELSE coalesce(what, account) END AS what,
        CASE WHEN account <> 'deposits' THEN detail END AS detail
      FROM lines WHERE day BETWEEN $from::DATE AND $until::DATE GROUP BY ALL)
    WHERE amount <> 0 ORDER BY day, ${inOrder(accountNames)}, what, detail, rate`,
  owed: `${lines}
    SELECT account, -coalesce(sum(amount) FILTER (day <= $until::DATE), 0)
    FROM unnest([${quoted(owedAccounts)}]) AS owed(account) LEFT JOIN lines USING (account)
    GROUP BY account ORDER BY ${inOrder(owedAccounts)}`,
  safe: `
    SELECT coalesce(sum(amount) FILTER (day <= $until::DATE), 0), coalesce(sum(amount), 0),
      coalesce(sum(amount) FILTER (is_count AND day BETWEEN $from::DATE AND $until::DATE), 0)
    FROM (
      SELECT currency, day, amount_minor AS amount, false AS is_count FROM movements WHERE to_account = 'safe'
      UNION ALL SELECT currency, day, -amount_minor, false FROM movements WHERE from_account = 'safe'
      UNION ALL SELECT currency, day, found_minor, true FROM counts WHERE account = 'safe')
    WHERE currency = $currency`,
}
