import { type ReactNode, useEffect, useState } from 'react'
import type { DoorState, DoorVerdict } from '#shared/door/contract'
import type { PassageDirection } from '#shared/door/entry'
import { Banner } from '../../../ui/banner'
import { KeyedButton } from '../../../ui/keyed-button'
import type { ScannerBurst } from '../../../ui/scanner/bursts'
import { readingsOf } from '../../../ui/scanner/strokes'
import { useScans } from '../../../ui/scanner/use-scans'
import { usePageKeys } from '../../../ui/use-page-keys'
import { dotted, momentWords, performanceWords, seatWords, tallyWords, text } from '../words'
import { longestCode, longestName, PartySearch } from './party-search'
import { companionsOf, isOfNumber, readySound } from './signal'
import { type LastPassage, useAnswers, type Who } from './use-door'
import { Light, VerdictPanel } from './verdict-panel'

export const isLongerThanName = (_field: unknown, { codes }: ScannerBurst) =>
  (codes[0]?.length ?? 0) > longestName

interface ScanningProps {
  state: DoorState
  /** The instructions to show while the till is unreachable. */
  lost: string | false
  /** Additional buttons for the header. */
  children?: ReactNode
}

/** The door screen, used on both the till and a phone. */
export function Scanning({ state, lost, children }: ScanningProps) {
  const { choice, performances, timeZone, tally, heads, isAlone, listAt, waiting, scansOut } = state
  const performance = state.postponed ?? performances.find(({ eventId }) => eventId === choice?.eventId)
  const [isLeaving, setIsLeaving] = useState(false)
  const [isTurnRefused, setTurnRefused] = useState(false)
  const way: PassageDirection = isLeaving && scansOut ? 'out' : 'in'
  const [search, setSearch] = useState<{ round: number; begunWith: string; only?: string[] | undefined }>({
    round: 0,
    begunWith: '',
  })
  const searchAnew = (begunWith = '', only?: string[]) =>
    setSearch(({ round }) => ({ round: round + 1, begunWith, only }))
  const { answer, last, takeBack, ask, overrule, clear } = useAnswers(choice?.eventId)

  async function check(who: Who) {
    setTurnRefused(false)
    searchAnew()
    offerParty(await ask(way, who))
  }
  function offerParty(verdict: DoorVerdict | undefined) {
    if (verdict && (isOfNumber(verdict) || companionsOf(verdict) > 0))
      searchAnew(verdict.number, verdict.companions)
  }
  useScans(
    isLongerThanName,
    ({ codes: [strokes = []], withStalls }) =>
      void check({
        readings: [...readingsOf(strokes), ...(withStalls ? readingsOf(withStalls) : [])].map(one =>
          one.text.slice(0, longestCode),
        ),
      }),
    { atOnce: true },
  )
  usePageKeys({
    F4: !scansOut && (() => setTurnRefused(true)),
    Escape() {
      setTurnRefused(false)
      clear()
      searchAnew()
    },
  })
  useEffect(() => {
    readySound()
    window.addEventListener('click', readySound)
    return () => window.removeEventListener('click', readySound)
  }, [])

  return (
    <main className="flex h-full flex-col">
      <header className="flex shrink-0 flex-wrap items-center gap-2 border-line border-b bg-surface px-3 py-2">
        <div className="min-w-40 flex-1">
          <h1 className="text-title">
            {performance
              ? performanceWords(performance, timeZone)
              : choice?.eventId
                ? text.name
                : text.setup.allOfToday}
          </h1>
          <p className="figures text-ink-soft">
            {dotted(
              choice?.door && text.door(choice.door),
              state.postponed || state.isCancelled ? text.heads(heads) : tallyWords(tally, heads),
            )}
          </p>
        </div>
        {scansOut && (
          <KeyedButton
            keys="F4"
            size="touch"
            onPress={() => {
              setIsLeaving(!isLeaving)
              clear()
            }}
          >
            {text.turn[way]}
          </KeyedButton>
        )}
        {children}
      </header>
      {state.postponed && (
        <Banner tone="warn" title={text.postponed(momentWords(state.postponed.start, timeZone))} />
      )}
      {state.isCancelled && <Banner tone="danger" title={text.cancelled} />}
      {isTurnRefused && !scansOut && <Banner tone="warn" title={text.noTurn} />}
      {isAlone && !lost && (
        <Banner tone="warn" title={text.alone.title}>
          {listAt && text.alone.list(momentWords(listAt, timeZone))}{' '}
          {waiting > 0 && text.alone.waiting(waiting)}
        </Banner>
      )}
      <div className="flex min-h-0 grow flex-col gap-3 p-3 md:flex-row-reverse">
        <search className="flex max-h-[60%] shrink-0 flex-col gap-2 md:max-h-none md:w-80">
          {!lost && (
            <PartySearch
              key={search.round}
              begunWith={search.begunWith}
              only={search.only}
              way={way}
              timeZone={timeZone}
              onChosen={check}
              onTyping={clear}
            />
          )}
        </search>
        <div role="status" aria-label={text.name} className="flex min-h-0 min-w-0 grow">
          {lost ? (
            <Light is="lost" word={text.lost.title}>
              <p className="text-title">{lost}</p>
            </Light>
          ) : answer ? (
            <VerdictPanel
              answer={answer}
              timeZone={timeZone}
              onOverrule={async () => offerParty(await overrule())}
            />
          ) : (
            <Light is="ready" word={text.ready[way]} />
          )}
        </div>
      </div>
      {last && !lost && <LastPassageBar last={last} onTakeBack={() => takeBack(last)} />}
    </main>
  )
}

/** Names the last people scanned, so that the usher can see whose scan would be undone. */
function LastPassageBar({ last, onTakeBack }: { last: LastPassage; onTakeBack(): void }) {
  const { way, verdicts, back } = last
  const { name, seat } = verdicts[0] ?? {}
  const who = dotted(name, verdicts.length > 1 ? text.last.people(verdicts.length) : seat && seatWords(seat))
  return (
    <div className="flex h-16 shrink-0 items-center gap-3 border-line border-t bg-surface px-3">
      <p aria-live={back ? 'polite' : 'off'} className="line-clamp-2 min-w-0 grow">
        <strong className={back && 'text-warn'}>{text.last[back ?? way]}</strong>{' '}
        {who || text.evening.unknown}
      </p>
      {(back === undefined || back === 'unanswered') && (
        <KeyedButton keys="F6" size="touch" className="shrink-0" onPress={onTakeBack}>
          {text.last.takeBack}
        </KeyedButton>
      )}
    </div>
  )
}
