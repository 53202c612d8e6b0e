import { useState } from 'react'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { FailureCallout } from '../../ui/failure-callout'
import { Kbd } from '../../ui/kbd'
import { moveText as text } from '../../ui/text/later'
import { Effects } from './effects'
import { MoveMap } from './move-map'
import { movingIn } from './moving'
import { PartyRow } from './party-row'
import type { MoveTargetOption } from './targets'
import { useKeys } from './use-keys'
import { useProposals } from './use-proposals'
import { obstacleSentence } from './words'

/** Shows the effects of a move and each party's proposals beside the map. Enter accepts the selected proposals. */
export function Proposals(props: {
  eventId: string
  target: MoveTargetOption
  onChanged(unsold: readonly string[]): Promise<void>
}) {
  const { eventId, target } = props
  const { preview, parties, reading, accepting, choose } = useProposals(eventId, target, props.onChanged)
  const [wanted, setCursor] = useState(0)
  const cursor = Math.min(wanted, parties.length - 1)
  const party = parties[cursor]
  const canMove = preview?.obstacles.length === 0
  const guests = movingIn(parties)
  const worse = parties
    .flatMap(one => one.proposals[one.chosen] ?? [])
    .filter(one => !one.isEqual || !one.isTogether)
  useKeys({
    ArrowDown: () => setCursor(Math.min(parties.length - 1, cursor + 1)),
    ArrowUp: () => setCursor(Math.max(0, cursor - 1)),
    ...Object.fromEntries([1, 2, 3].map(key => [key, () => party && choose(party, key - 1)])),
    Enter: canMove && accepting.run,
  })
  return (
    <div className="grid min-h-0 grow grid-cols-[--spacing(120)_minmax(0,1fr)] narrow:grid-cols-[--spacing(108)_minmax(0,1fr)]">
      <div className="flex min-h-0 flex-col border-line border-r bg-surface">
        <section aria-label={text.changes} className="relative min-h-0 grow overflow-y-auto">
          {preview && <Effects effects={preview} moving={guests} />}
          {parties.length > 0 && (
            <h2 className="flex items-center gap-1 border-line border-y bg-sunken px-4 py-1.5 text-ink-soft text-meta">
              <span className="grow font-[550]">{text.parties(parties.length, guests)}</span>
              <Kbd>↑</Kbd>
              <Kbd>↓</Kbd>
            </h2>
          )}
          {parties.map((one, n) => (
            <PartyRow
              key={one.partyId}
              party={one}
              isCurrent={n === cursor}
              onCurrent={() => setCursor(n)}
              onChoose={chosen => choose(one, chosen)}
            />
          ))}
        </section>
        <footer className="grid shrink-0 gap-2 border-line border-t p-3">
          <FailureCallout state={reading} />
          {canMove && <FailureCallout state={accepting.state} />}
          {preview?.obstacles
            .slice(0, 2)
            .map(obstacleSentence)
            .map(({ what, next }) => (
              <Callout key={what} tone="warn" title={what}>
                {next}
              </Callout>
            ))}
          {canMove && worse.length > 0 && <p className="text-meta text-warn">{text.worse(worse.length)}</p>}
          <Button
            kind="primary"
            size="touch"
            keys="Enter"
            disabled={!canMove}
            busy={accepting.busy || (!preview && reading.status === 'busy')}
            onClick={() => accepting.run()}
          >
            {guests > 0 ? text.acceptAll(guests) : text.moveIt}
          </Button>
        </footer>
      </div>
      <MoveMap {...{ eventId, target, parties, party }} />
    </div>
  )
}
