import { useState } from 'react'
import { Link, useLocation } from 'wouter'
import type { Topology, VenueComputer } from '#shared/computers/topology'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { ConfirmPrompt, confirmIfNeeded } from '../../ui/confirm-prompt'
import { FailureCallout } from '../../ui/failure-callout'
import { reveal } from '../../ui/reveal'
import { computersText, tillsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { Picture } from './picture/picture'
import { VotesQuestion } from './votes-question'
import { actsFor, type ComputerAction, hasThree, isNeeded, namesOf, saferSentence, waySentence } from './way'

const text = computersText

/** Shows the venue's cluster mode, a diagram of its computers and the admin actions for each computer. */
export function ComputersCard({ topology }: { topology: Topology }) {
  const { computers, isShared, canSell, asksForVotes } = topology
  const [chosenId, setChosenId] = useState<string>()
  const [isAsked, setIsAsked] = useState(false)
  const chosen = computers.find(({ id }) => id === chosenId)
  const shutOut = topology.shutOut?.find(({ id }) => id === chosenId)
  const older = namesOf(computers.filter(({ isThroughFirst }) => isShared && isThroughFirst))
  const choose = (id: string) => setChosenId(id === chosenId ? undefined : id)
  const step = hasThree(topology) ? (
    <button
      type="button"
      aria-expanded={isAsked}
      className="text-accent underline"
      onClick={() => setIsAsked(!isAsked)}
    >
      {text.votes.change}
    </button>
  ) : (
    <Link href="/cluster/tills" className="text-accent underline">
      {text.invite}
    </Link>
  )
  return (
    <>
      {canSell && isAsked && <VotesQuestion onAnswered={() => setIsAsked(false)} />}
      <Card className="overflow-hidden">
        <div className="px-4 py-2.5">
          <h2 className="sr-only">{text.title}</h2>
          <p className="text-label">{waySentence(topology)}</p>
          <p className="text-ink-soft">
            {saferSentence(topology)} {canSell && !asksForVotes && step}
          </p>
          {shutOut && (
            <p role="status" className="text-label text-ok">
              {text.shutOut(shutOut.name)}
            </p>
          )}
          {older.length > 0 && <p className="text-warn">{text.throughFirst(older)}</p>}
        </div>
        {computers.length > 1 && (
          <>
            <Picture {...{ topology, chosenId }} onChoose={isShared ? choose : undefined} />
            {chosen ? (
              <ComputerActs key={chosen.id} topology={topology} computer={chosen} />
            ) : (
              isShared && canSell && <p className="px-4 py-2 text-ink-soft text-meta">{text.choose}</p>
            )}
          </>
        )}
      </Card>
    </>
  )
}

/** The selected computer's details and actions. Each action explains its effect before it runs. */
function ComputerActs({ topology, computer }: { topology: Topology; computer: VenueComputer }) {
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
