import { Check, CircleHelp, LogOut, ScanBarcode, WifiOff, X } from 'lucide-react'
import type { ReactNode } from 'react'
import type { DoorVerdict } from '#shared/door/contract'
import type { DoorResult } from '#shared/door/entry'
import { accessFirst } from '#shared/halls/access'
import { classes } from '../../../ui/classes'
import { KeyedButton } from '../../../ui/keyed-button'
import { named } from '../../../ui/text'
import { dotted, passedWords, performanceWords, priceWords, seatWords, text } from '../words'
import { companionsOf, isOfNumber, isThrough, leading, signals } from './signal'
import type { DoorAnswer } from './use-door'

/** Like a traffic light, these colours are the same in both themes. */
const looks = {
  go: { Icon: Check, colours: 'bg-[#0b7a45] text-[#fff]' },
  out: { Icon: LogOut, colours: 'bg-[#1f4fd6] text-[#fff]' },
  ask: { Icon: CircleHelp, colours: 'bg-[#f7bd3b] text-[#1e1400]' },
  stop: { Icon: X, colours: 'bg-[#bd241c] text-[#fff]' },
  lost: { Icon: WifiOff, colours: 'bg-[#3a4150] text-[#fff]' },
  ready: { Icon: ScanBarcode, colours: 'border border-line bg-surface text-ink-soft' },
}

const seatsShown = 4

/** The large coloured panel and its label. */
export function Light({
  is,
  word,
  children,
}: {
  is: keyof typeof looks
  word: string
  children?: ReactNode
}) {
  const { Icon, colours } = looks[is]
  return (
    <div
      data-light={is}
      className={classes(
        'flex min-w-0 grow flex-col items-center justify-center-safe gap-3 overflow-y-auto rounded-card p-4 text-center',
        colours,
      )}
    >
      <Icon aria-hidden strokeWidth={2.5} className="size-[13vmin] shrink-0" />
      <h2 className="font-bold text-[length:9.5vmin] leading-none [overflow-wrap:anywhere]">{word}</h2>
      {children}
    </div>
  )
}

/** The label for a ticket that was invalidated without a refund. */
const withoutRefund = ({ result, isWithdrawn, isReleased }: DoorVerdict) =>
  result !== 'refunded' ? undefined : isWithdrawn ? text.withdrawn : isReleased ? text.released : undefined

function wordOf(verdict: DoorVerdict, people: number): string {
  const { result, question, seat } = verdict
  const gone = withoutRefund(verdict)
  if (gone) return gone.word
  if (result === 'ask' && question) return people > 1 ? `${people} × ${named(question)}` : named(question)
  if (result === 'other-door' && seat?.door) return text.goTo(seat.door)
  return people > 1 ? text.several(text.results[result], people) : text.results[result]
}

export function VerdictPanel(props: { answer: DoorAnswer; timeZone: string; onOverrule(): void }) {
  const { answer, timeZone, onOverrule } = props
  const verdict = leading(answer.verdicts)
  if (!verdict)
    return (
      <Light is="lost" word={text.lost.title}>
        <p className="text-title">{text.lost.next}</p>
      </Light>
    )
  const { result, seat, used, performance, doubt, question, isUnlisted, name, number } = verdict
  const alike = answer.verdicts.filter(one => one.result === result)
  const inTurn = accessFirst(alike, one => one.seat?.seatKind)
  const seats = [...new Set(inTurn.flatMap(one => (one.seat ? seatWords(one.seat) : [])))]
  const prices = new Set(alike.flatMap(one => (one.seat ? priceWords(one.seat) : [])))
  const advice: Partial<Record<DoorResult, string>> = {
    ...text.advice,
    refunded: withoutRefund(verdict)?.advice ?? text.advice.refunded,
  }
  const note = doubt ? text.doubts[doubt] : result === 'other-door' ? question : advice[result]
  return (
    <Light is={signals[result]} word={wordOf(verdict, alike.length)}>
      {used && (
        <p className="text-figure">
          {(result === 'already-out' ? text.left : text.used)(passedWords(used, timeZone))}
        </p>
      )}
      {performance && <p className="text-figure">{performanceWords(performance, timeZone)}</p>}
      {note && !verdict.isForGood && <p className="max-w-[44ch] text-title">{note}</p>}
      {isUnlisted && result === 'admitted' && <p className="text-title">{text.unlisted}</p>}
      {companionsOf(verdict) > 0 && <p className="text-title">{text.companions(companionsOf(verdict))}</p>}
      {verdict.isSeatSoldAgain && <p className="text-title">{text.soldAgain}</p>}
      <ul className="text-figure">
        {seats.slice(0, seatsShown).map(words => (
          <li key={words} className="text-balance">
            {/* On a phone, a long line must not break between "seat" and its number. */}
            {words.split(/(?<= · )/).map(part => (
              <span key={part} className="inline-block whitespace-pre-wrap">
                {part}
              </span>
            ))}
          </li>
        ))}
        {seats.length > seatsShown && <li>{text.moreSeats(seats.length - seatsShown)}</li>}
        {seat?.door && result === 'admitted' && <li>→ {text.door(seat.door)}</li>}
      </ul>
      <p className="text-tender">{dotted(name, [...prices].join(', '), number)}</p>
      {!isThrough(verdict) && answer.way === 'in' && !isOfNumber(verdict) && !verdict.isFinal && (
        <KeyedButton keys="F2" size="tender" className="sticky bottom-0 shrink-0" onPress={onOverrule}>
          {result === 'ask' ? text.letIn : text.anyway}
        </KeyedButton>
      )}
    </Light>
  )
}
