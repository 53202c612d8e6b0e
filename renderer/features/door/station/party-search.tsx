import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { DoorParty } from '#shared/door/contract'
import type { PassageDirection } from '#shared/door/entry'
import { placesBySection, withAccess } from '../../../sale/rules/row-seats'
import { terminal } from '../../../transport'
import { Callout } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { FailureCallout } from '../../../ui/failure-callout'
import { TextField } from '../../../ui/field'
import { reveal } from '../../../ui/reveal'
import { isWriting, useFieldTakesTyping } from '../../../ui/use-field-takes-typing'
import { useRead } from '../../../ui/use-latest'
import { usePageKeys } from '../../../ui/use-page-keys'
import { dotted, passedWords, performanceWords, priceWords, seatWords, text } from '../words'
import type { Who } from './use-door'

interface Props {
  way: PassageDirection
  timeZone: string
  onChosen(who: Who): void
}

export const longestName = 30
export const longestCode = 400
const longestSearch = 80
/** Matches a barcode typed into the field by a slow scanner, or by any scanner on a busy computer. */
const typedCode = new RegExp(`[a-z\\d]{${longestName + 1},}`, 'i')

const rowLook =
  'grid min-h-12 w-full content-center rounded-control border px-3 py-1 text-left hover:bg-hover'
const plainRow = 'border-line bg-surface'
/** Debounce delay. A scanner types faster than this, so it triggers no search. */
const typingMs = 60

const seatsShown = 6

/** Customers admitted without paying still count as inside. */
function statusOf({ isPaid, needsNoScan, tickets }: DoorParty): string {
  const inside = tickets.filter(({ used }) => used).length
  const howMany = tickets.length > 0 && text.find.inside(inside, tickets.length)
  if (!isPaid) return dotted(text.results.unpaid, inside > 0 && howMany)
  return dotted(needsNoScan ? text.find.needsNoScan : howMany)
}

/** Finds customers who have no ticket to show. The field takes the focus only when the first letter is typed. */
export function PartySearch({
  begunWith,
  only,
  onTyping,
  ...props
}: Props & Pick<PartyProps, 'only'> & { begunWith: string; onTyping(): void }) {
  const field = useRef<HTMLInputElement>(null)
  const [typed, setTyped] = useState(begunWith)
  const [sought, setSought] = useState(begunWith)
  const [at, setAt] = useState(0)
  const [isOpened, setIsOpened] = useState(false)
  const { answer, state } = useRead(
    async () =>
      sought
        ? { sought, ...(await terminal.door.find({ text: sought.slice(0, longestSearch) })) }
        : undefined,
    sought,
  )
  const { parties = [] } = answer ?? {}
  const calledOff =
    answer?.calledOff?.filter(order => !parties.some(({ number }) => number === order.number)) ?? []
  // If Enter is pressed before the results arrive, open the party as soon as it appears.
  const isEntered = isOpened && answer?.sought === typed
  const party = isEntered && !answer.isOldCode ? parties[at] : undefined
  const isCodeEntered = isEntered && answer.isOldCode
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each Enter
  useEffect(() => void (isCodeEntered && props.onChosen({ readings: [typed] })), [isCodeEntered])

  useEffect(() => {
    const timer = setTimeout(setSought, typingMs, typed)
    return () => clearTimeout(timer)
  }, [typed])
  useFieldTakesTyping(field)
  // Typing replaces a scanned number.
  useEffect(() => void (begunWith && field.current?.select()), [begunWith])
  const isListed = !party && typed !== ''
  usePageKeys(
    {
      ArrowDown: isListed && (() => setAt(Math.max(0, Math.min(at + 1, parties.length - 1)))),
      ArrowUp: isListed && (() => setAt(Math.max(at - 1, 0))),
    },
    { keepsFocus: true },
  )

  /** Render the field synchronously, so that it receives the current key press. */
  function searchInstead(begun: string) {
    flushSync(() => {
      setTyped(begun)
      setIsOpened(false)
    })
    field.current?.focus()
  }

  if (party)
    return (
      <Party
        {...props}
        only={typed === begunWith ? only : undefined}
        party={party}
        onBack={() => setIsOpened(false)}
        onOther={searchInstead}
      />
    )
  return (
    <>
      <TextField
        ref={field}
        label={text.find.label}
        hint={text.find.hint}
        size="touch"
        maxLength={longestCode}
        autoComplete="off"
        spellCheck={false}
        autoFocus={typed !== ''}
        value={typed}
        onKeyDown={event => {
          const code = typedCode.exec(typed)?.[0]
          if (event.key !== 'Enter' && !(code && event.key === 'Tab')) return
          // Otherwise this key press would also activate the button that receives the focus.
          event.preventDefault()
          if (code) props.onChosen({ readings: [code] })
          else setIsOpened(true)
        }}
        onValue={value => {
          onTyping()
          setTyped(value)
          setAt(0)
          setIsOpened(false)
        }}
      />
      <FailureCallout state={state} />
      <ul className="grid min-h-0 gap-1 overflow-y-auto">
        {parties.map((one, n) => (
          <li key={`${one.orderId} ${one.eventId}`} ref={n === at ? reveal : undefined}>
            <button
              type="button"
              aria-current={n === at}
              className={classes(rowLook, n === at ? 'border-accent bg-accent-soft' : plainRow)}
              onClick={() => {
                setAt(n)
                setIsOpened(true)
              }}
            >
              <span className="text-panel">{one.name ?? dotted(text.find.noName, one.number)}</span>
              <span className="text-ink-soft">
                {dotted(
                  statusOf(one),
                  one.tickets[0]?.placeLabel
                    ? withAccess(placesBySection(one.tickets, seatsShown), one.tickets)
                    : text.find.noPlace,
                )}
              </span>
            </button>
          </li>
        ))}
        {calledOff.map(({ result, name, number, performance }) => (
          <li
            key={`${number} ${performance?.eventId}`}
            className="grid rounded-control border border-warn-line bg-warn-soft px-3 py-1"
          >
            <span className="text-panel">{dotted(name ?? number, text.results[result])}</span>
            {performance && performanceWords(performance, props.timeZone)}
          </li>
        ))}
      </ul>
      {answer?.more && <p className="text-ink-soft">{text.find.more}</p>}
      {answer && answer.sought.length > 2 && parties.length + calledOff.length === 0 && (
        <p className="text-ink-soft">
          {answer.isOldCode
            ? text.find.oldCode
            : answer.isSeatGivenBack
              ? text.find.givenBack
              : text.find.nobody}
        </p>
      )}
    </>
  )
}

interface PartyProps extends Props {
  party: DoorParty
  /** The tickets covered by a scanned barcode. The rest of the party have their own printed tickets. */
  only?: readonly string[] | undefined
  onBack(): void
  /**
   * Called when the usher types anything other than the number of a person in this party. `begun` is the text typed
   * before this key press.
   */
  onOther(begun: string): void
}

function Party({ party, only, way, timeZone, onChosen, onBack, onOther }: PartyProps) {
  const { orderId, eventId, name, number, isPaid, tickets } = party
  // A manual ticket counts as already admitted.
  const awaited = tickets.filter(
    ({ used, ticketId }) =>
      Boolean(used || party.needsNoScan) === (way === 'out') && (only?.includes(ticketId) ?? true),
  )
  const choose = (some: typeof tickets) =>
    onChosen({ orderId, eventId, ticketIds: some.map(({ ticketId }) => ticketId) })
  const [digits, setDigits] = useState('')
  const [isRefused, setRefused] = useState(false)
  const isTooMany = Number(digits) > awaited.length
  const meant = digits ? awaited.slice(0, Number(digits)) : awaited
  useLayoutEffect(() => {
    function onKey(event: KeyboardEvent) {
      if (event.key === 'Backspace') setDigits('')
      if (!isWriting(event)) return
      if (!/^[1-9]\d?$/.test(digits + event.key)) return onOther(digits)
      setDigits(digits + event.key)
      setRefused(false)
    }
    window.addEventListener('keydown', onKey)
    return () => window.removeEventListener('keydown', onKey)
  })
  return (
    <>
      <h2 className="text-title">{name ?? text.find.noName}</h2>
      <p className="-mt-2 text-ink-soft">
        {dotted(
          number,
          !isPaid && text.results.unpaid,
          party.needsNoScan && text.find.needsNoScan,
          !tickets[0]?.placeLabel && text.find.noPlace,
        )}
      </p>
      <div className="flex gap-2">
        {awaited.length > 0 && (
          <Button
            kind="primary"
            size="touch"
            className="grow"
            keys="Enter"
            autoFocus
            onKeyDown={event => event.repeat && event.preventDefault()}
            onClick={() => {
              if (!isTooMany) return choose(meant)
              setRefused(true)
              setDigits('')
            }}
          >
            {isPaid || way === 'out' ? text.find.all[way](meant.length) : text.find.unpaid}
          </Button>
        )}
        <Button size="touch" onClick={onBack}>
          {text.find.back}
        </Button>
      </div>
      {(isTooMany || isRefused) && <Callout tone="warn" title={text.find.only[way](awaited.length)} />}
      {awaited.length > 1 && <p className="text-ink-soft text-meta">{text.find.part}</p>}
      <ul className="grid min-h-0 gap-1 overflow-y-auto">
        {tickets
          .filter(({ placeLabel }) => placeLabel)
          .map(ticket => (
            <li key={ticket.ticketId}>
              <button
                type="button"
                disabled={party.needsNoScan && way === 'in'}
                className={classes(rowLook, plainRow)}
                onClick={() => choose([ticket])}
              >
                <span className="text-label">{seatWords(ticket)}</span>
                <span className="text-ink-soft">
                  {dotted(priceWords(ticket), ticket.used && text.used(passedWords(ticket.used, timeZone)))}
                </span>
              </button>
            </li>
          ))}
      </ul>
    </>
  )
}
