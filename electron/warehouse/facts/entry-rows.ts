import { dayNumber } from '#shared/base/business-day'
import { exceptionsIn, type Passage } from '#shared/door/entry'
import type { RowOf } from '../schema/column'
import type { passages as table } from '../schema/tables'

export function passageRows(passages: readonly Passage[], key: string): RowOf<typeof table.columns>[] {
  const [eventId = '', day = '', orderId = '', ticket = ''] = key.split(':')
  const exceptions = exceptionsIn(passages)
  return passages.map(passage => ({
    entry_key: key,
    event_id: eventId,
    day: dayNumber(day),
    order_id: orderId,
    ticket,
    way: passage.way,
    happened_at: Date.parse(passage.at),
    terminal_id: passage.terminalId,
    door: passage.door,
    usher: passage.by,
    objection: exceptions.find(one => one.passage === passage)?.why,
  }))
}
