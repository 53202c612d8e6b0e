import { checkFigures, traced } from '../../checks/report-check'
import { withCluster } from './cluster-access'
import { type CliCommand, CommandFailure } from './command'
import { beginsAgain, progressLines } from './progress'

/** `cli check-figures`: runs the report check, which recomputes a venue's reports from its orders. */
export const checkFiguresCommand: CliCommand = {
  usage: '',
  help: `Uses independent code to recalculate the reports from the orders, and the Z reports and floats from the orders and cash
movements. Lists every figure that differs, and traces the first ${traced.differences} report differences to the orders that cause them.
Amounts are in minor units. The exit status is 0 only if there are no differences.

With --json the last line is {"ok","orders","figures","differences":[{"currency","day","report","row","column","says","right","orders"}]}.`,
  options: {},

  async run(invocation) {
    const { flags, positionals, io } = invocation
    if (positionals.length > 0)
      throw new CommandFailure(`check-figures takes flags only, not "${positionals[0]}".`, 2)
    const checked = await withCluster({ ...invocation, onlyQuorum: true }, (connection, log) => {
      io.err('Recalculating every report. This can take several minutes for a large venue.')
      return checkFigures(connection, log, {
        onProgress: progressLines(io, 'Comparing'),
        onAgain: beginsAgain(io),
      })
    })
    const ok = checked.differences.length === 0
    if (flags.json) io.out(JSON.stringify({ ok, ...checked }))
    else {
      for (const { currency, day, report, row, column, says, right, orders } of checked.differences) {
        const named = orders.length > 0 ? `, because of ${orders.join(', ')}` : ''
        io.out(
          `${day ? `summary of ${day}: ` : ''}${report} ${row}, ${column} (${currency}): the report shows ${says}, but the orders give ${right}${named}`,
        )
      }
      io.out(
        `Checked ${checked.figures} figures from ${checked.orders} orders: ${ok ? 'all agree' : `${checked.differences.length} differ`}.`,
      )
    }
    return ok ? 0 : 1
  },
}
