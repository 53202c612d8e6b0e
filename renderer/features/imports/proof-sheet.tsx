import { csvFile, csvText } from '#shared/base/csv'
import { amountText } from '#shared/base/money'
import { proofTable } from '#shared/imports/file/as-read'
import { type ImportCheckRow, withTotals } from '#shared/imports/file/outcome'
import { Button } from '../../ui/button'
import { classes } from '../../ui/classes'
import { saveFile } from '../../ui/documents'
import { count, formatMoney } from '../../ui/text'
import { exportText, importsText } from '../../ui/text/later'

const text = importsText.proof

export const differs = ({ old, new: now }: ImportCheckRow): boolean =>
  old.tickets !== now.tickets || old.minor !== now.minor

const lacksTickets = ({ old, new: now, changedHere }: ImportCheckRow) =>
  old.tickets > now.tickets + changedHere.tickets

/** Compares each performance's tickets in the file with those that the venue has imported. */
export function ProofSheet({ rows }: { rows: readonly ImportCheckRow[] }) {
  if (rows.length === 0) return null
  function save() {
    const cells = proofTable(rows, exportText, amountText).map(([name = '', ...figures]) => [
      csvText(name),
      ...figures,
    ])
    saveFile(csvFile(cells, { decimalMark: '.' }), `${exportText.proof.fileName}.csv`)
  }
  const [name, , old, , now, , difference] = text.headings
  return (
    <div className="grid grid-cols-1 gap-1">
      <div className="flex items-center justify-between gap-3">
        <h3 className="text-label">{text.title}</h3>
        <Button size="small" onClick={save}>
          {text.save}
        </Button>
      </div>
      <table className="w-full text-meta">
        <thead className="text-ink-soft">
          <tr>
            {[name, old, now, difference].map((heading, n) => (
              <th
                key={heading}
                className={classes('whitespace-nowrap font-normal', n > 0 ? 'pl-2 text-right' : 'text-left')}
              >
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {withTotals(rows, text.total).map((row, n) => {
            const lacking = {
              tickets: row.new.tickets - row.old.tickets,
              minor: row.new.minor - row.old.minor,
            }
            return (
              <tr
                key={row.performance + row.currency}
                className={classes(
                  'border-line border-t',
                  lacksTickets(row) && 'text-danger',
                  n >= rows.length && 'font-semibold',
                )}
              >
                <td className="py-1">
                  {row.performance}
                  {row.changedHere.tickets > 0 && (
                    <span className="block text-warn">
                      {text.changedHere(
                        row.changedHere.tickets,
                        formatMoney(row.changedHere.minor, row.currency),
                      )}
                    </span>
                  )}
                </td>
                {Object.entries({ old: row.old, now: row.new, lacking }).map(
                  ([column, { tickets, minor }]) => (
                    <td key={column} className="figures whitespace-nowrap pl-2 text-right">
                      {`${count(tickets)} · ${formatMoney(minor, row.currency)}`}
                    </td>
                  ),
                )}
              </tr>
            )
          })}
        </tbody>
      </table>
    </div>
  )
}
