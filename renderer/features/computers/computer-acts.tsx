import { useState } from 'react'
import { useLocation } from 'wouter'
import type { Topology, VenueComputer } from '#shared/computers/topology'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { reveal } from '../../ui/reveal'
import { computersText, tillsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { actsFor, type ComputerAction, isNeeded } from './way'

const text = computersText

/** The selected computer's details and actions. Each action explains its effect before it runs. */
export function ComputerActs({ topology, computer }: { topology: Topology; computer: VenueComputer }) {
  const { id, name, address, version, problem, isThis } = computer
  const [, navigate] = useLocation()
  const [asked, setAsked] = useState<ComputerAction>()
  const [pauseMs, setPauseMs] = useState<number>()
  const { computers } = terminal
  const calls: Record<ComputerAction, () => Promise<unknown>> = {
    drill: async () => setPauseMs((await computers.drill({ id })).pauseMs),
    main: () => computers.setVotes({ votes: 1, main: id }),
    keep: () => computers.setKeepsData({ id, keepsData: true }),
    release: () => computers.setKeepsData({ id, keepsData: false }),
    replace: () => computers.replace({ id }).then(() => navigate('/cluster/tills')),
    stolen: () => computers.reportStolen({ id }),
  }
  const { state, busy, run } = useAction(async (act: ComputerAction) => void (await calls[act]()))
  function ask(act: ComputerAction) {
    setAsked(act)
    setPauseMs(undefined)
    const warning = act === 'stolen' && isNeeded(topology, computer) ? `${text.stopsSelling} ` : ''
    confirmIfNeeded(warning + text.acts[act].asks(name), () => run(act))
  }
  return (
    <section aria-label={name} className="grid gap-2 px-4 py-3">
      <p className="text-ink-soft">
        <strong className="mr-2 text-ink text-label">{name}</strong>
        {[
          address,
          version && tillsText.version(version),
          isNeeded(topology, computer) ? text.needed : isThis && text.elsewhere,
        ]
          .filter(Boolean)
          .join(' · ')}
      </p>
      {problem && (
        <Callout tone="danger" title={text.node.failing}>
          {problem}
        </Callout>
      )}
      <div className="flex flex-wrap gap-1.5">
        {actsFor(topology, computer).map(act => (
          <Button
            key={act}
            size="small"
            kind={act === 'stolen' ? 'danger' : 'plain'}
            disabled={busy}
            onClick={() => ask(act)}
          >
            {text.acts[act].name}
          </Button>
        ))}
      </div>
      <ConfirmPrompt answers={{ yes: asked ? text.acts[asked].yes : '', no: text.cancel }} />
      <div key={`${asked} ${state.status}`} ref={reveal}>
        <FailureCallout state={state} />
        {busy && asked === 'drill' && <Callout tone="warn" title={text.drilling} />}
        {pauseMs !== undefined && <Callout tone="ok" title={text.drilled(name, pauseMs)} />}
      </div>
    </section>
  )
}
