import { type Ref, useRef, useState } from 'react'
import { instantAt, localAt } from '#shared/base/local-time'
import type { Event } from '#shared/events/event'
import { type HoldRules, ruledKinds, ruleOf } from '#shared/house-seats/rules'
import { typedKind } from '#shared/house-seats/typed-kind'
import type { BlockTerms, BlockWhy } from '#shared/selling/block'
import { useTimeZone } from '../../../stores/terminal'
import { Button } from '../../../ui/button'
import { CheckBox } from '../../../ui/check-box'
import { DateTimeField } from '../../../ui/date-time-field'
import { dayAndTime, venueNow } from '../../../ui/dates'
import { TextField } from '../../../ui/field'
import { momentProblem } from '../../../ui/moment-problem'
import { laterText } from '../../../ui/text/later'
import { useChecked } from '../../../ui/use-form'
import { endInWords } from '../seat-map/hold-end'
import { HoldLetter } from './hold-letter'

const { form: text, kinds } = laterText.houseSeatsText

interface HoldFormProps {
  ref: Ref<HTMLFormElement>
  rules: HoldRules
  event: Pick<Event, 'start' | 'end'>
  /** The current terms, if the places are already held. */
  before?: BlockWhy | undefined
  busy: boolean
  hasFocus: boolean
  onHold(terms: BlockTerms, isInRun: boolean): unknown
}

/** Typing the hold type's letter and pressing Enter holds the seats. Shift+Enter holds them for the whole run. */
export function HoldForm({
  ref,
  rules,
  event: { start, end = start },
  before,
  busy,
  hasFocus,
  onHold,
}: HoldFormProps) {
  const timeZone = useTimeZone()
  const [letter, setLetter] = useState((before && ruleOf(rules, before)?.letter) ?? '')
  const [holder, setHolder] = useState(before?.holder ?? '')
  const [reason, setReason] = useState(before?.reason ?? '')
  const [until, setUntil] = useState(before?.releaseAt ? localAt(Date.parse(before.releaseAt), timeZone) : '')
  const [stays, setStays] = useState(before?.stays ?? false)
  const inRun = useRef<HTMLButtonElement>(null)
  const kind = typedKind(letter, rules, kinds)
  const at = instantAt(until, timeZone)
  const lateAfter = (moment: string) =>
    at !== undefined && at > Date.parse(moment)
      ? text.afterStart(dayAndTime(start, venueNow(), timeZone))
      : undefined
  const wrongEnd =
    kind === 'group' && until === '' ? text.noDeadline : (momentProblem(until, timeZone) ?? lateAfter(end))
  const { problems, submit } = useChecked(
    () => ({ ...(!kind && { letter: text.noLetter }), ...(wrongEnd && { until: wrongEnd }) }),
    button => {
      const deadline = at !== undefined && { releaseAt: new Date(at).toISOString() }
      if (kind)
        onHold({ kind, holder: holder.trim(), reason: reason.trim(), stays, ...deadline }, button === 'run')
    },
  )
  return (
    <form
      ref={ref}
      onSubmit={submit}
      onKeyDown={event => {
        if (event.key !== 'Enter' || !event.shiftKey) return
        event.preventDefault()
        inRun.current?.click()
      }}
      noValidate
      aria-label={text.title}
      className="grid grid-cols-1 gap-1.5"
    >
      <div className="grid grid-cols-[4rem_minmax(0,1fr)] items-start gap-1.5">
        <TextField
          name="letter"
          label={text.letter}
          autoFocus={hasFocus}
          autoComplete="off"
          className="text-center"
          value={letter}
          error={problems.letter && ''}
          onFocus={({ target }) => target.select()}
          onValue={setLetter}
        />
        <div className="flex flex-wrap">
          {ruledKinds.map(own => (
            <button
              key={own}
              type="button"
              tabIndex={-1}
              aria-pressed={own === kind}
              onMouseDown={event => event.preventDefault()}
              onClick={() => setLetter(rules[own].letter)}
              className="flex h-6 items-center gap-1 rounded-key px-1 text-meta hover:bg-hover aria-pressed:bg-ink aria-pressed:text-surface"
            >
              <HoldLetter rule={rules[own]} /> {kinds[own]}
            </button>
          ))}
        </div>
      </div>
      {problems.letter && (
        <p role="alert" className="text-danger text-meta">
          {problems.letter}
        </p>
      )}
      <div className="grid grid-cols-2 gap-1.5">
        <TextField
          label={text.holder}
          placeholder={text.holderHint}
          maxLength={80}
          value={holder}
          onValue={setHolder}
        />
        <TextField label={text.reason} maxLength={300} value={reason} onValue={setReason} />
      </div>
      <DateTimeField
        name="until"
        label={text.until}
        timeZone={timeZone}
        keepsNearDay
        near={localAt(Date.parse(start), timeZone)}
        hint={
          lateAfter(start) ??
          (at === undefined ? undefined : text.shifts) ??
          (kind && kind !== 'group' ? text.otherwise(endInWords(rules, { kind, reason, stays }, start)) : '')
        }
        value={until}
        error={problems.until}
        onValue={setUntil}
      />
      {until === '' && (before?.stays || (kind && rules[kind].goesByItself)) && (
        <CheckBox label={text.stays} checked={stays} onChecked={setStays} />
      )}
      <div className="flex flex-wrap gap-1.5">
        <Button type="submit" kind="primary" size="small" keys="Enter" busy={busy}>
          {before ? text.change : text.hold}
        </Button>
        <Button ref={inRun} type="submit" value="run" size="small" keys="Shift+Enter" disabled={busy}>
          {text.inRun}
        </Button>
      </div>
    </form>
  )
}
