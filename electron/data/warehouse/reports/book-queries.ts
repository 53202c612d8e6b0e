import { actorOf } from '#shared/api/api-keys'
import { tillElsewhere } from '#shared/orders/elsewhere'
import { type Account, accountNames, owedAccounts } from '#shared/reports/accounts'
import type { ReportFilter } from '#shared/reports/contract'
import { isAllTime } from './all-time'
import type { Found, SharedRows } from './shared-rows'
import { addedPercent, lines, methodIs } from './transfers'

const quoted = (texts: readonly string[]) => texts.map(text => `'${text}'`).join(', ')

/** The till whose devices took each payment. Kiosks use the host till's card terminal, and API clients use none. */
const takenAt = `
  SELECT shift, method, provider, currency, day, happened_at, amount_minor, rounding_minor,
    CASE WHEN seller LIKE '${actorOf({ name: '%' }).username}' THEN terminal_id
      ELSE coalesce(hosted_by, terminal_id) END AS terminal_id
  FROM (FROM payments UNION ALL FROM stray_charges) LEFT JOIN terminals USING (terminal_id)`

/** The accounts whose amounts include tax, and which therefore have a tax rate. */
const isTaxed = `account IN (${quoted(['ticketsOwed', 'tickets', 'fees', 'fees2', 'articles'] satisfies Account[])})`

const ever = "DATE '1900-01-01'"
const closedUntil = `(SELECT coalesce(max(last_day), ${ever}) FROM closed_months)`
/** The first open day carries the corrections for all closed months. No other day depends on days before the period. */
const firstNeeded = `(
  SELECT if(max(last_day) + 1 BETWEEN $from::DATE AND $until::DATE, ${ever}, $from::DATE) FROM closed_months)`
const linesFor = (filter: ReportFilter) => lines(isAllTime(filter) ? undefined : firstNeeded)
const inPeriod = 'day BETWEEN $from::DATE AND $until::DATE'

/**
 * `open` holds a report's lines after the closed months. `closed` holds the lines that were stored when their month was
 * closed. `changed` holds lines that add up to the changes made to a month after it was closed. Each of these is dated on
 * the day that it affects.
 */
const book = (report: string, what: string, detail: string) => `,
      live AS MATERIALIZED (
        SELECT day, account, if(${isTaxed}, rate, NULL) AS rate, sum(amount) AS amount,
          if(account = 'deposits', account, coalesce(${what}, account)) AS what,
          if(account = 'deposits', NULL, ${detail}) AS detail, sum(if(${isTaxed}, tax, 0)) AS tax
        FROM lines WHERE day >= ${firstNeeded} GROUP BY ALL),
      closed AS (
        SELECT day, account, tax_rate AS rate, amount_minor AS amount, what, detail, tax_minor AS tax, corrects
        FROM closed_lines WHERE report = '${report}' AND currency = $currency),
      open AS (SELECT *, NULL::DATE AS corrects FROM live WHERE day > ${closedUntil}),
      changed AS (
        FROM live WHERE day <= ${closedUntil}
        UNION ALL SELECT coalesce(corrects, day), account, rate, -amount, what, detail, -tax FROM closed)`

const bookings = `${book('bookings', 'what', 'detail')},
      bookings AS (
        FROM closed UNION ALL FROM open
        UNION ALL SELECT ${closedUntil} + 1, account, rate, sum(amount), 'late', NULL, 0, NULL FROM changed GROUP BY account, rate)`

/** Lines that differ only by a name cancel out, so renaming a production produces no correction. */
const journalBy = (subject: string) => `${book('journal', 'cause', subject)},
      journal AS (
        FROM closed UNION ALL FROM open
        UNION ALL SELECT ${closedUntil} + 1, account, rate, amount, what, detail, tax, day
        FROM (SELECT day, account, rate, what, detail, sum(amount) AS amount, sum(tax) AS tax FROM changed GROUP BY ALL)
        WINDOW alike AS (PARTITION BY day, account, rate, what)
        QUALIFY sum(amount) OVER alike <> 0 OR sum(tax) OVER alike <> 0)`

const journal = journalBy('subject')

const inOrder = (names: readonly Account[]) => `list_position([${quoted(names)}], account), account`

const journalRows = `FROM journal WHERE ${inPeriod} AND (amount <> 0 OR tax <> 0)`
const journalOrder = `day, corrects, ${inOrder(accountNames)}, what, detail, rate`

const owed = `,
      -- From the first open day on, the corrections make the books equal to what the orders say.
      booked AS (
        SELECT account, sum(amount) AS amount FROM lines WHERE $until::DATE > ${closedUntil} GROUP BY account
        UNION ALL SELECT 'giftsOwed', -amount_minor FROM issued_gifts
        WHERE is_in_books AND currency = $currency AND day <= $until::DATE
        UNION ALL SELECT account, amount_minor FROM closed_lines
        WHERE report = 'bookings' AND currency = $currency AND $until::DATE BETWEEN day AND ${closedUntil}),
      owed AS (
        SELECT account, -coalesce(sum(amount), 0) AS amount
        FROM unnest([${quoted(owedAccounts)}]) AS owed(account) LEFT JOIN booked USING (account) GROUP BY account)`

/**
 * The first lines of the journal, its totals by account, and the liabilities. A page that shows them together works out
 * `lines` only once. The venue's own payment methods are totalled in the order in which they first appear.
 */
const shortBooks = `${lines()} ${journal} ${owed}, whole AS MATERIALIZED (${journalRows})
    SELECT part, lines, day, account, rate, amount, what, detail, tax, corrects
    FROM (
      SELECT 'first' AS part, * FROM (FROM whole ORDER BY ${journalOrder} LIMIT $mostRows)
      UNION ALL BY NAME SELECT 'total' AS part, count(*) AS lines, account, sum(amount) AS amount, sum(tax) AS tax,
        min((day, corrects)) FILTER (account LIKE 'own:%') AS appears FROM whole GROUP BY account
      UNION ALL BY NAME SELECT 'owed' AS part, list_position([${quoted(owedAccounts)}], account) AS place, * FROM owed)
    ORDER BY part, place, appears, ${journalOrder}`

const partOf = (found: Found, part: 'first' | 'total' | 'owed') =>
  found
    .rows()
    .filter(([own]) => own === part)
    .map(([, lines, ...row]) => ({ lines: Number(lines), row }))

export const sharedBookRows: SharedRows = {
  journal(found, { mostRows }) {
    if (!mostRows) return { rows: found.rows() }
    const totals = partOf(found, 'total')
    return {
      rows: partOf(found, 'first').map(({ row }) => row),
      whole: {
        count: totals.reduce((sum, { lines }) => sum + lines, 0),
        totals: totals.map(({ row }) => row),
      },
    }
  },
  owed: (found, { mostRows }) => ({
    rows: mostRows
      ? partOf(found, 'owed').map(({ row: [, account, , amount] }) => [account, amount])
      : found.rows(),
  }),
}

/** The queries for the financial reports (see queries.ts). They can only be filtered by days and currency. */
export const bookQueries = {
  'by-shift': `
    SELECT shift, terminal_id, coalesce(name, terminal_id), method, sum(amount_minor + rounding_minor)
    FROM (${takenAt}) LEFT JOIN terminals USING (terminal_id)
    WHERE currency = $currency AND day BETWEEN $from::DATE AND $until::DATE AND amount_minor <> 0
      AND method <> 'donation' AND NOT (${methodIs('isExternal')} AND amount_minor > 0)
      AND terminal_id <> '${tillElsewhere}'
    GROUP BY ALL ORDER BY ALL`,
  'cash-without-shift': `
    SELECT day, sum(amount_minor + rounding_minor) FROM (${takenAt})
    WHERE method = 'cash' AND shift IS NULL AND currency = $currency AND ${inPeriod} GROUP BY day ORDER BY day`,
  'card-payments': `
    SELECT terminal_id, happened_at, amount_minor FROM (${takenAt})
    WHERE method = 'card' AND provider IS NULL AND currency = $currency AND day = $until::DATE AND amount_minor <> 0
    ORDER BY ALL`,
  'stripe-by-till': `
    SELECT terminal_id, sum(amount_minor) FROM (${takenAt})
    WHERE provider = 'stripe' AND currency = $currency AND ${inPeriod} GROUP BY ALL ORDER BY ALL`,
  bookings: (filter: ReportFilter) => `${linesFor(filter)} ${bookings}
    SELECT day, account, rate, amount, what, detail FROM bookings
    WHERE ${inPeriod} AND amount <> 0 ORDER BY day, ${inOrder(accountNames)}, what, detail, rate`,
  journal: (filter: ReportFilter) =>
    filter.mostRows ? shortBooks : `${linesFor(filter)} ${journal} ${journalRows} ORDER BY ${journalOrder}`,
  // The totals do not depend on the lines' subjects, and there are far fewer lines without them.
  tax: (filter: ReportFilter) => `${linesFor(filter)} ${journalBy('NULL::VARCHAR')}
    SELECT rate, sum(tax - amount), -sum(tax), -sum(amount), -sum(if(corrects IS NULL, 0, tax))
    FROM journal WHERE ${inPeriod} AND rate IS NOT NULL GROUP BY rate
    HAVING sum(amount) <> 0 OR sum(tax) <> 0 ORDER BY rate DESC`,
  'added-tax': `
    SELECT name, ${addedPercent}, sum(taxable_minor), sum(exempt_minor), sum(amount_minor) FROM extras
    WHERE added_rate IS NOT NULL AND currency = $currency AND ${inPeriod}
    GROUP BY account, name, added_rate ORDER BY account, name, added_rate`,
  'closed-months': `
    SELECT last_day, closed_at, coalesce(name, username) FROM closed_months LEFT JOIN people USING (username)
    ORDER BY last_day DESC`,
  owed: ({ mostRows }: ReportFilter) =>
    mostRows ? shortBooks : `${lines()} ${owed} FROM owed ORDER BY ${inOrder(owedAccounts)}`,
  safe: `
    SELECT coalesce(sum(amount) FILTER (day <= $until::DATE), 0), coalesce(sum(amount), 0),
      coalesce(sum(amount) FILTER (is_count AND day BETWEEN $from::DATE AND $until::DATE), 0)
    FROM (
      SELECT currency, day, amount_minor AS amount, false AS is_count FROM movements WHERE to_account = 'safe'
      UNION ALL SELECT currency, day, -amount_minor, false FROM movements WHERE from_account = 'safe'
      UNION ALL SELECT currency, day, found_minor, true FROM counts WHERE account = 'safe')
    WHERE currency = $currency`,
}

/**
 * The currency for each day on which managers changed the total value of gift cards. An import that was undone
 * immediately does not count.
 */
export const giftsOwed =
  '(SELECT currency FROM issued_gifts GROUP BY currency, day HAVING sum(amount_minor) <> 0)'
