import { folded } from '../../../base/folded'
import { type DraftSeat, groupsOf, type PlanDraft } from '../draft'
import type { PlanAnswerTo, Reading } from '../reading'
import { kindHintedBy, kindNamedBy } from '../words'
import { leaveOut } from './labels'

/** The maximum number of values that each get their own question. The rest share a single question. */
const askedAtMost = 20

const ordinary =
  /^((ordinary|standard|std|normal|normaler|regular) ?)?(seat|chair|platz|sitz|sitzplatz|stuhl)?$/

function plainMeaning(text: string): PlanAnswerTo<'kind'> | undefined {
  const words = folded(text)
  return words && ordinary.test(words) ? 'seat' : kindHintedBy(text) && kindNamedBy(text)
}

/** The likely meaning of an unclear value. */
export const guessedMeaning = (text: string): PlanAnswerTo<'kind'> | undefined =>
  kindHintedBy(text) ?? (/^(house|haus|dienst)/i.test(text) ? 'house' : undefined)

/**
 * Marks seats according to a list's type column or a drawing's marks, and asks about each unclear value.
 * @param written the file's value for each seat
 * @param notes notes on other seats that hint at a type. The mention may be incidental, so the user is asked about each
 * note.
 */
export function settleKinds(
  draft: PlanDraft,
  written: ReadonlyMap<DraftSeat, string>,
  reading: Reading,
  notes: typeof written = new Map(),
): void {
  const noSeats: DraftSeat[][] = []
  for (const [n, group] of groupsOf([...written, ...notes], ([, text]) => text.toLowerCase()).entries()) {
    const [[, text]] = group
    const seats = group.map(([seat]) => seat)
    const about = n < askedAtMost ? text.slice(0, 60) : undefined
    const meaning =
      (seats.some(seat => notes.has(seat)) ? undefined : plainMeaning(text)) ??
      reading.ask('kind', seats.map(reading.seatName), guessedMeaning(about ?? ''), about)
    if (meaning === 'no-seat') noSeats.push(seats)
    else if (meaning !== 'open' && meaning !== 'seat')
      for (const seat of seats) {
        if (meaning === 'zone') seat.zone = [text, seat.zone].filter(Boolean).join(' ')
        else
          seat.marks = { ...seat.marks, ...(meaning === 'house' ? { heldFor: meaning } : { kind: meaning }) }
      }
  }
  leaveOut(draft, noSeats.flat(), reading)
  dropOtherNotes(draft.seats, notes, reading)
}

/** A plan keeps a note only as the reason for a restricted view. */
function dropOtherNotes(
  seats: readonly DraftSeat[],
  asked: ReadonlyMap<DraftSeat, string>,
  reading: Reading,
): void {
  const dropped = new Set<string>()
  for (const seat of seats) {
    const { viewNote, ...marks } = seat.marks ?? {}
    if (!viewNote || marks.kind === 'restricted-view') continue
    if (!asked.has(seat)) dropped.add(viewNote)
    seat.marks = marks
  }
  reading.ask('unread-text', [...dropped])
}
