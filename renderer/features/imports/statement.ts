import { csvFile, csvText } from '#shared/base/csv'
import { amountText } from '#shared/base/money'
import { dated } from '#shared/imports/file/tickets/performances'
import { totalsOf } from '#shared/imports/statement'
import type { VenueTerms } from '#shared/imports/venue-terms'
import { terminal } from '../../transport'
import { saveFile } from '../../ui/documents'
import { namePartOf } from '../../ui/name-part'
import { exportText } from '../../ui/text/later'

const text = exportText.agencyStatement

/** Saves a statement of what an agency owes, order by order, so that the manager can compare it with the agency's own figures. */
export async function saveStatement(agency: string, { performances, timeZone }: VenueTerms): Promise<void> {
  const { rows } = await terminal.imports.statement({ agency })
  const inTurn = rows.toSorted((one, other) => one.number.localeCompare(other.number))
  const lines = performances
    .toSorted((one, other) => one.start.localeCompare(other.start))
    .flatMap(({ eventId, currency, ...performance }) =>
      inTurn
        .filter(row => row.eventId === eventId)
        .map(row => [
          ...[dated(performance, timeZone), row.oldNumber ?? '', row.number, row.codes.join(' ')].map(
            csvText,
          ),
          ...[row.listed, row.refundedHere].map(String),
          ...[row.listedMinor, row.refundedMinor, totalsOf([row]).owesMinor].map(minor =>
            amountText(minor, currency),
          ),
          currency,
        ]),
    )
  saveFile(
    csvFile([text.headings, ...lines], { decimalMark: '.' }),
    `${text.fileName}-${namePartOf(agency).join('')}.csv`,
  )
}
