import type { Closing } from '#shared/drawers/report'
import { safe } from '#shared/drawers/shift'
import { drawerKey, keyspace } from '../../data/keyspace'
import { dayAt } from '../../terminal/venue-day'
import type { DrawerOptions } from './options'
import { readRange } from './records'

const { closing } = keyspace
const closingsAtOnce = 30
type SafeCountDependencies = Pick<DrawerOptions, 'connection' | 'replica'>

/**
 * The safe's Z reports that were made on these business days. A safe shift lasts several days, and is stored under its
 * first day.
 * @param begunThen the closed shifts that began on these days
 */
export async function safeCountsOf(
  options: SafeCountDependencies,
  { from, until }: { from: string; until: string },
  begunThen: readonly Closing[],
): Promise<{ day: string; closing: Closing }[]> {
  return [...(await lastBegunBefore(options, from)), ...begunThen.filter(isOfSafe)]
    .map(closing => ({ day: dayAt(options.replica.state, Date.parse(closing.at)), closing: closing }))
    .filter(({ day }) => day >= from && day <= until)
}

const isOfSafe = ({ shift }: Closing) => shift.drawer === safe

/** The safe's last shift that began before `day`, if it is closed. */
async function lastBegunBefore(
  { connection, replica }: SafeCountDependencies,
  day: string,
): Promise<Closing[]> {
  const drawer = replica.state.drawers.get(drawerKey(safe))
  if (!drawer || (drawer.shift && drawer.shift.day < day)) return []
  let end = closing.prefix(day)
  const kvs = [...(await connection.range(closing.prefix(), end, { keysOnly: true })).kvs]
  while (kvs.length > 0) {
    const begin = kvs.splice(-closingsAtOnce)[0]?.key ?? end
    const last = (await readRange(connection, begin, end)).map(closing.read).findLast(isOfSafe)
    if (last) return [last]
    end = begin
  }
  return []
}
