import { checkFigures, traced } from '../../checks/report-check'
import { withCluster } from './cluster-access'
import { type Command, CommandFailure } from './command'
import { beginsAgain, progressLines } from './progress'

/** `cli check-figures`: has the report check recompute a venue's reports from its orders. */
export const checkFiguresCommand: Command = {
  usage: '',
  help: `Works the reports out again from the orders alone, with other code, and the Z reports and floats from the orders
and movements. Names each figure that differs. The first ${traced.differences} of the reports are traced to the orders that cause them.
Amounts are in minor units. The exit status is 0 only if none differs.

With --json the last line is {"ok","orders","figures","differences":[{"currency","day","report","row","column","says","right","orders"}]}.`,
  options: {},

  async run(invocation) {
    const { flags, positionals, io } = invocation
    if (positionals.length > 0)
      throw new CommandFailure(`check-figures takes flags only, not "${positionals[0]}".`, 2)
    const checked = await withCluster(invocation, (connection, log) => {
      io.err('Working every report out again. In a large house that takes minutes.')
      return checkFigures(connection, log, progressLines(io, 'Comparing'), beginsAgain(io))
    })
    const ok = checked.differences.length === 0
    if (flags.json) io.out(JSON.stringify({ ok, ...checked }))
    else {
      for (const { currency, day, report, row, column, says, right, orders } of checked.differences) {
        const named = orders.length > 0 ? `, because of ${orders.join(', ')}` : ''
        io.out(
          `${day ? `summary of ${day}: ` : ''}${report} ${row}, ${column} (${currency}): the report says ${says}, the orders ${right}${named}`,
        )
      }
      io.out(
        `${checked.figures} figures of ${checked.orders} orders: ${ok ? 'all agree' : `${checked.differences.length} differ`}.`,
      )
    }
    return ok ? 0 : 1
  },
}
