import { paymentMethods } from '#shared/orders/payment-methods'
import { accountNames } from '#shared/reports/accounts'

/*
 * The transfers between accounts; see docs/office/accounting.md for the rules. Every transaction is a transfer
 * between two accounts, so each day balances. An order's money goes to `deposits` first and from there to whatever it
 * pays for, so `deposits` holds only unallocated money. Sales made in the venue's previous system belong in that system's
 * accounts and are excluded. A deposit taken in that system becomes a liability here, booked against other money.
 */

const ofMethod = `CASE method ${Object.entries(paymentMethods)
  .map(([method, { account }]) => `WHEN '${method}' THEN '${account}'`)
  .join(' ')} ELSE if(method LIKE 'own:%', method, 'otherMoney') END`

/** The SQL condition that a payment's method has a trait. */
export const methodIs = (trait: keyof (typeof paymentMethods)['cash']) =>
  `method IN (${Object.entries(paymentMethods).flatMap(([method, traits]) => (traits[trait] ? `'${method}'` : []))})`

/** Each field is an SQL expression, except that the accounts can also be plain names. */
interface Transfer {
  from: string
  debit: string
  credit: string
  amount: string
  day?: string
  rate?: string
  /** The description of both lines. By default, each line names its account. */
  what?: string
  detail?: string
  /** The tax included in the amount. */
  tax?: string
  /** Shown in the journal instead of `what` and `detail`. */
  cause?: string
  subject?: string
}

/** An added tax's rate as text, such as `8.875%`. */
export const addedPercent = "rtrim(rtrim((added_rate / 10000)::DECIMAL(7, 4)::VARCHAR, '0'), '.') || '%'"

const withPayee = "concat_ws(', ', nullif(payee, ''), paper)"
const ofMovement = "trim('#' || number || if(reverses > 0, ' (#' || reverses || ')', '') || ' ' || reason)"

const transfers: Transfer[] = [
  {
    from: 'paid',
    debit: ofMethod,
    credit: 'deposits',
    amount: 'amount_minor',
    cause: 'cause',
    detail: 'method_name',
  },
  { from: 'paid', debit: 'cash', credit: 'rounding', amount: 'rounding_minor', cause: "'rounding'" },
  {
    from: 'stray_charges',
    debit: ofMethod,
    credit: 'dueBack',
    amount: 'amount_minor',
    cause: "'mischarged'",
  },
  { from: 'deposits', debit: 'dueBack', credit: 'deposits', amount: 'due_minor', cause: "'refund'" },
  ...[
    { debit: 'dueBack', credit: 'deposits', amount: 'due' },
    { debit: 'deposits', credit: 'fees', amount: 'fees', tax: 'fees_tax' },
    {
      debit: 'deposits',
      credit: 'tickets',
      amount: 'earned',
      tax: 'kept_tax - fees_tax - ahead_tax',
      detail: 'event',
    },
    { debit: 'deposits', credit: 'ticketsOwed', amount: 'ahead', tax: 'ahead_tax', detail: 'event' },
  ].map(transfer => ({ ...transfer, from: 'by_event', rate: 'tax_rate', cause: 'cause', subject: 'named' })),
  ...[
    {
      from: 'played WHERE is_sold_before',
      debit: 'ticketsOwed',
      credit: 'tickets',
      day: 'played_on',
      // In the journal, this offsets a cancellation on the day of the performance, so that earned tickets net to zero.
      what: "if(cancelled_on <= played_on, 'cancellation', 'performed')",
    },
    {
      from: 'played WHERE is_sold_before_change',
      debit: 'tickets',
      credit: 'ticketsOwed',
      day: 'changed_on',
      what: "'rescheduled'",
    },
  ].map(transfer => ({ ...transfer, amount: 'owed', tax: 'owed_tax', rate: 'tax_rate', detail: 'event' })),
  ...[
    {
      from: "goods WHERE kind = 'article'",
      credit: 'articles',
      rate: 'tax_rate',
      amount: 'paid_minor - added_tax_minor',
      tax: 'tax_minor - added_tax_minor',
      detail: 'name',
    },
    {
      from: "goods WHERE kind = 'donation'",
      credit: 'donations',
      cause: "if(quantity > 0, 'donations', 'refund')",
    },
    {
      from: "goods WHERE kind = 'gift'",
      credit: 'giftsOwed',
      what: "'gift-cards'",
      cause: "if(quantity > 0, 'gift-cards', 'refund')",
    },
  ].map(transfer => ({
    debit: 'deposits',
    amount: 'paid_minor',
    ...transfer,
    cause: transfer.cause ?? "if(quantity > 0, 'sale', 'refund')",
  })),
  {
    from: 'extras',
    debit: 'deposits',
    credit: 'account',
    amount: 'amount_minor',
    rate: 'tax_rate',
    tax: 'tax_minor',
    detail: `concat_ws(' ', name, ${addedPercent})`,
    cause: 'cause',
  },
  {
    from: 'issued_gifts WHERE NOT is_in_books',
    debit: 'giftsIssued',
    credit: 'giftsOwed',
    amount: 'amount_minor',
    what: "'giftsIssued'",
  },
  {
    from: "movements LEFT JOIN payees ON kind = 'promoter' AND reason = paper WHERE from_account <> to_account",
    debit: 'to_account',
    credit: 'from_account',
    amount: 'amount_minor',
    what: "if(reverses > 0, 'reversal', kind)",
    detail: ofMovement,
    subject: `if(payee IS NULL, ${ofMovement}, ${withPayee})`,
  },
  {
    from: 'payouts LEFT JOIN payees USING (settlement_key, paper)',
    debit: 'promoters',
    credit: 'bank',
    amount: 'amount_minor',
    what: "'promoter'",
    detail: 'paper',
    subject: withPayee,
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

function selecting(transfer: Transfer): string {
  const { from, debit, credit, amount, day = 'day', rate = 'NULL', tax = '0' } = transfer
  const { what = 'NULL', detail = 'NULL', cause = what, subject = detail } = transfer
  return `
      SELECT currency, ${day} AS day, ${account(debit)} AS debit, ${account(credit)} AS credit, ${rate} AS rate,
        ${what} AS what, ${detail} AS detail, ${cause} AS cause, ${subject} AS subject, (${amount})::BIGINT AS amount, ${tax} AS tax
      FROM ${from}`
}

/** A plain sum is a 128-bit integer, which slows down every calculation based on it. */
const total = (amount: string) => `sum(${amount})::BIGINT`

const isSoldOrPlayedSince = (since: string) =>
  `greatest(day, event_day) >= ${since} OR event_id IN (SELECT event_id FROM events WHERE day >= ${since})`

const taxIn = (gross: string) => `round(${gross} * tax_rate / (10000 + tax_rate))::BIGINT`

/**
 * `lines` holds both sides of every transfer, with debits as positive amounts. Each day is booked with the date that the
 * performance had at the end of that day. If a date is changed after it has passed, its tickets become a liability again on
 * the day of the change. To make the tax match the receipts, fees and tickets still owed get their share by rate, and the
 * last part gets the remainder. Itemised fees and added taxes are booked separately, from `extras`.
 * @param since an SQL expression for the first day that is needed; the lines of earlier days are incomplete
 */
export const lines = (since?: string) => `
    , dates AS MATERIALIZED (
        SELECT event_id, day AS set_for, changed_on, name, name || ', ' || day AS label,
          lag(changed_on, 1, DATE '1900-01-01') OVER (PARTITION BY event_id ORDER BY changed_at NULLS LAST) AS set_on
        FROM (FROM earlier_dates UNION ALL BY NAME SELECT event_id, day FROM events)
          JOIN (SELECT event_id, name FROM events) USING (event_id)),
      by_event AS MATERIALIZED (
        SELECT own.*, if(day < coalesce(set_for, event_day), owed, 0) AS ahead,
          kept - fees - ahead AS earned,
          if(ahead = 0 AND earned = 0 AND fees <> 0, kept_tax, ${taxIn('fees')}) AS fees_tax,
          if(earned = 0 AND ahead <> 0, kept_tax - fees_tax, ${taxIn('ahead')}) AS ahead_tax,
          coalesce(label, own.event_id) AS event,
          if(cause IN ('sale', 'refund', 'void'), coalesce(name, own.event_id), event) AS named
        FROM (
          SELECT currency, day, event_id, event_day, tax_rate, cause, ${total('paid_minor + due_minor - extras_minor')} AS kept,
            ${total('due_minor')} AS due, ${total('fee_minor + added_tax_minor - extras_minor')} AS fees, ${total('owed_minor')} AS owed,
            ${total('tax_minor - extras_tax_minor')} AS kept_tax
          FROM tickets WHERE cause <> 'before' ${since ? `AND (${isSoldOrPlayedSince(since)})` : ''} GROUP BY ALL) AS own
          LEFT JOIN dates ON dates.event_id = own.event_id AND day >= set_on AND day < coalesce(changed_on, 'infinity')),
      played AS MATERIALIZED (
        SELECT *, coalesce(label, event_id) AS event
        FROM (
          SELECT currency, event_id, label, tax_rate, changed_on, coalesce(greatest(set_for, set_on), event_day) AS played_on,
            day < played_on AS is_sold_before, day < changed_on AS is_sold_before_change,
            ${total('owed')} AS owed, ${total(`if(ahead = owed, ahead_tax, ${taxIn('owed')})`)} AS owed_tax
          FROM by_event LEFT JOIN dates USING (event_id) WHERE changed_on IS NULL OR played_on < changed_on GROUP BY ALL)
          LEFT JOIN (
            SELECT event_id, min(day) AS cancelled_on FROM by_event WHERE cause = 'cancellation' GROUP BY ALL) USING (event_id)),
      paid AS MATERIALIZED (
        SELECT currency, day, shift, method, method_name, cause, sum(amount_minor) AS amount_minor, sum(rounding_minor) AS rounding_minor
        FROM payments WHERE NOT ${methodIs('isBookedAlready')} OR cause = 'deposits' GROUP BY ALL),
      cash_taken AS (
        SELECT shift, currency, sum(amount_minor + rounding_minor) AS taken FROM paid WHERE method = 'cash' GROUP BY ALL),
      transfers AS (${transfers.map(selecting).join(' UNION ALL ')}),
      lines AS (
        SELECT day, unnest([debit, credit]) AS account, unnest([amount, -amount]) AS amount, unnest([tax, -tax]) AS tax,
          rate, what, detail, cause, subject
        FROM transfers
        WHERE currency = $currency AND day <= $until::DATE AND (transfers.amount <> 0 OR transfers.tax <> 0))`
