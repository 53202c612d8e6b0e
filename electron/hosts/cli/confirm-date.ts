import { localAt } from '#shared/base/local-time'
import { venueDays } from '../../data/warehouse/venue-days'
import { instantOf, systemClock } from '../../platform/clock'
import { confirmDate } from '../../terminal/watch-date'
import { withCluster } from './cluster-access'
import { type CliCommand, CommandFailure } from './command'
import { commandActor, commandAuditLog } from './trail'

/** `cli confirm-date DATE`: ends the doubt about the date in a venue that has no screen. */
export const confirmDateCommand: CliCommand = {
  usage: 'DATE',
  help: `Confirms that this computer's date is correct after its clock has jumped, or after the venue has been closed for more
than 180 days. Until then, nothing is erased or expires by date. DATE is today's date at the venue, such as 2026-11-20.
Take it from a calendar, because the command fails if the computer shows another date. The audit trail records the
computer on which the command was run.

With --json the last line is {"confirmedAt"}.`,
  options: {},

  async run(invocation) {
    const [day = '', ...more] = invocation.positionals
    if (!/^\d{4}-\d\d-\d\d$/.test(day) || more.length > 0)
      throw new CommandFailure('confirm-date takes today’s date, such as 2026-11-20.', 2)
    const confirmedAt = await withCluster(invocation, async connection => {
      const { timeZone } = await venueDays(connection)
      const shownAt = instantOf(systemClock)
      const shown = localAt(Date.parse(shownAt), timeZone).slice(0, 10)
      if (shown !== day)
        throw new CommandFailure(
          `This computer's date is ${shown}, not ${day}. Correct its clock in the system settings.`,
        )
      const auditLog = commandAuditLog(connection)
      await confirmDate({ connection, auditLog, clock: systemClock }, commandActor(), { shownAt })
      return shownAt
    })
    const { flags, io } = invocation
    io.out(flags.json ? JSON.stringify({ confirmedAt }) : `The date ${day} is confirmed.`)
    return 0
  },
}
