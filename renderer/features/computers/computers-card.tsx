import { useState } from 'react'
import { Link } from 'wouter'
import type { Topology } from '#shared/computers/topology'
import { Card } from '../../ui/card'
import { computersText } from '../../ui/text/later'
import { ComputerActs } from './computer-acts'
import { Picture } from './picture/picture'
import { VotesQuestion } from './votes-question'
import { hasThree, namesOf, saferSentence, waySentence } from './way'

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
