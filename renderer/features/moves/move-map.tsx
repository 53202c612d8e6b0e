import { useCallback, useEffect, useMemo } from 'react'
import type { MoveParty } from '#shared/moves/contract'
import { type Size, wholeVenue } from '../../seat-map/camera'
import { mapActs } from '../../seat-map/map-acts'
import { mapWords } from '../../seat-map/map-words'
import { useGestures } from '../../seat-map/use-gestures'
import { useMap } from '../../seat-map/use-map'
import { ZoomButtons } from '../../seat-map/zoom-buttons'
import { terminal } from '../../transport'
import { moveText } from '../../ui/text/later'
import { useRead } from '../../ui/use-latest'
import { type BothPlans, bothPlans, moveDrawing } from './map-drawing'
import type { MoveTargetOption } from './targets'

const text = moveText.map

const legend = {
  vanishes: 'border-seat-block-line border-dashed',
  left: 'border-danger bg-danger',
  given: 'border-2 border-accent-fill',
  taken: 'border-seat-sold bg-seat-sold',
  free: 'border-seat-block-line',
}

interface MoveMapParties {
  parties: readonly MoveParty[]
  party: MoveParty | undefined
}

/** A read-only map of the new plan, including the seats removed from the old one. */
export function MoveMap({
  eventId,
  target: { plan },
  ...shown
}: MoveMapParties & { eventId: string; target: MoveTargetOption }) {
  const { answer } = useRead(() => terminal.moves.drawing({ eventId, plan }))
  const both = useMemo(() => answer && bothPlans(answer), [answer])
  return (
    <div className="flex min-h-0 min-w-0 flex-col bg-surface">
      <div className="relative mt-2 min-h-0 grow overflow-hidden">
        {both && <Canvas both={both} {...shown} />}
      </div>
      <ul className="flex flex-wrap gap-x-4 gap-y-1 px-4 py-2 text-ink-soft text-meta">
        {(Object.keys(legend) as (keyof typeof legend)[]).map(look => (
          <li key={look} className="flex items-center gap-1.5">
            <span aria-hidden className={`size-3 rounded-[3px] border ${legend[look]}`} />
            {text[look]}
          </li>
        ))}
      </ul>
    </div>
  )
}

function Canvas({ both, parties, party }: MoveMapParties & { both: BothPlans }) {
  const { plan, grid } = both
  const drawing = useMemo(() => moveDrawing(both, parties, party), [both, parties, party])
  const layOut = useCallback((size: Size) => ({ camera: wholeVenue(plan, size) }), [plan])
  const { boxRef, view, size, outlines } = useMap({ plan, words: mapWords, grid, drawing, layOut })
  useGestures(boxRef, view, {})
  const [seat] = party?.proposals[party.chosen]?.seats ?? party?.seats ?? []
  const cursor = seat ? both.indexOf(seat) : -1
  const acts = useMemo(
    () => view && mapActs({ plan, outlines, view, size, cursor }),
    [plan, outlines, view, size, cursor],
  )
  useEffect(() => {
    if (cursor >= 0) acts?.reveal(cursor)
  }, [acts, cursor])
  return (
    <>
      <div
        ref={boxRef}
        role="img"
        aria-label={text.name}
        className="absolute inset-0 touch-none overflow-hidden"
      />
      {acts && <ZoomButtons acts={acts} isHome={view?.isHome ?? true} />}
    </>
  )
}
