import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { unpackPlan } from '#shared/halls/packed'
import type { HallPlan } from '#shared/halls/plan'
import { savePlan } from '#shared/halls/save-plan'
import { first } from './first'

export const recordedLayout = { hallId: 'market-hall', layoutId: 'usual' }

/** Creates a second version of the demo hall without its first row, and moves a performance to it. */
export async function recordHalls(till: TerminalClient, eventId: string) {
  const { halls, moves } = till
  const editor = { hallId: recordedLayout.hallId, editorId: 'gallery' }
  const to = { ...recordedLayout, ...editor }
  const publish = async (drawn: HallPlan) => {
    const { textId } = await savePlan(halls, to, drawn)
    return { ...recordedLayout, ...(await halls.publish({ ...to, textId })) }
  }
  const whole = unpackPlan((await halls.readNewest(recordedLayout)).pieces)
  await halls.open({ ...editor, takeOver: false })
  const sections = whole.sections.map((one, n) => (n === 0 ? { ...one, rows: one.rows.slice(1) } : one))
  const plan = await publish({ ...whole, sections })
  await halls.close(editor)
  const list = await first(halls.list(), ({ halls }) => !halls[0]?.editor)
  const preview = await moves.preview({ eventId, plan, choices: [] })
  const beforeMove = {
    'halls.list': list,
    'halls.open': {},
    'halls.close': {},
    'halls.readNewest': await halls.readNewest(recordedLayout),
    'moves.candidates': await moves.candidates({ plan }),
    'moves.preview': preview,
    'moves.drawing': await moves.drawing({ eventId, plan }),
    'moves.guests': await moves.guests({ eventId }),
  }
  const choices = preview.parties.map(({ partyId, proposals, chosen }) => ({
    partyId,
    seats: proposals[chosen]?.seats.map(({ areaId, slot }) => ({ areaId, slot })) ?? [],
  }))
  await moves.move({ operationId: newId(), eventId, plan, choices })
  return { beforeMove, choices: await till.events.choices(), moved: await moves.guests({ eventId }) }
}
