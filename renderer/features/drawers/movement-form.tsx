import {
  type FormEvent,
  type KeyboardEvent,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { typedMinor } from '#shared/base/money'
import { isRefusal } from '#shared/contract/refusals'
import type { DrawersState } from '#shared/drawers/contract'
import {
  isAboveCashOutLimit,
  type MadeKind,
  type MovementWitness,
  needsReason,
} from '#shared/drawers/movement'
import { type Drawer, markOf, safe } from '#shared/drawers/shift'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import { nobody } from '#shared/users/approvals'
import { pin } from '#shared/users/pin'
import { mayCall } from '#shared/users/roles'
import { useUser } from '../../stores/session'
import { useIsEnabled } from '../../stores/terminal'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { ApprovalFields } from '../../ui/approval-fields'
import { Button } from '../../ui/button'
import { confirmIfNeeded } from '../../ui/confirm-prompt'
import { TextField } from '../../ui/field'
import { FormFoot } from '../../ui/form-foot'
import { useHelpTopic } from '../../ui/help-topic'
import { MoneyField } from '../../ui/money-field'
import { Select } from '../../ui/select'
import { approvalText, counterText } from '../../ui/text'
import { failureSentence } from '../../ui/text/failures'
import { drawerPaperText, drawerText } from '../../ui/text/later'
import { useForm } from '../../ui/use-form'
import { useOwnKeys } from '../../ui/use-own-keys'
import type { MovementSummary } from './moved-note'
import { useAnswer } from './use-answer'

const text = drawerText.movement
const lacksReason = ({ kind, reason }: { kind: MadeKind; reason: string }) =>
  needsReason(kind) && !reason.trim()

interface MovementProps {
  title?: string
  venue: DrawersState
  drawer: Drawer
  kinds: readonly MadeKind[]
  /** The closed shift that the movement corrects. */
  corrects?: ShiftMark
  /** Defaults to the currency of the drawer's shift. */
  currency?: string
  /** Returns a confirmation prompt to show before an unusual movement is recorded. */
  warningOf?(kind: MadeKind, amountMinor: number): string | false
  onLeave(): void
  onDone(moved: MovementSummary): void
}

/** Records cash paid into or out of a drawer without a sale. The arrow keys select the type of movement. */
export function MovementForm(props: MovementProps) {
  useHelpTopic('counter/cash-drawer#move-cash-in-or-out')
  const { title = text.title, venue, drawer, kinds, corrects, warningOf, onLeave, onDone } = props
  const { number, shift } = drawer
  const currency = props.currency ?? shift?.currency ?? venue.currency
  const { witnessFromMinor } = venue.rules
  const { username: own, role } = useUser() ?? {}
  const isSwitchedOn = useIsEnabled('changes')
  const { answer: approvers = [] } = useAnswer(() => terminal.approvals.approvers(), '')
  const witnesses = approvers.filter(({ username }) => username !== own)
  const minorOf = (amount: string) => typedMinor(amount.trim(), currency) ?? 0
  const needsWitness = (amount: string) => witnessFromMinor !== null && minorOf(amount) >= witnessFromMinor
  const needsApproval = ({ kind, amount }: { kind: MadeKind; amount: string }) =>
    isSwitchedOn &&
    !mayCall('manager', role) &&
    isAboveCashOutLimit({ kind, amountMinor: minorOf(amount) }, venue.rules)
  const mayBeAlone = (amount: string) => venue.rules.goesOnAlone && !needsWitness(amount)
  const witnessOf = ({ amount, witness: by }: { amount: string; witness: MovementWitness }) => ({
    pin: by.pin,
    username: by.username || (witnesses[0]?.username ?? (mayBeAlone(amount) ? nobody : '')),
  })
  /** Who authorises the movement: a supervisor, the cashier alone, or no one if it needs no authorisation. */
  const backingOf = (typed: { kind: MadeKind; amount: string; witness: MovementWitness }) => {
    if (!needsWitness(typed.amount) && !needsApproval(typed)) return {}
    const witness = witnessOf(typed)
    return witness.username === nobody && mayBeAlone(typed.amount) ? { isAlone: true } : { witness }
  }

  const [tries] = useState(createTryIds)
  /** The unusual type and amount that the user has already confirmed. */
  const sureOf = useRef('')
  const { draft, field, set, problems, submit, action } = useForm({
    blank: () => ({
      kind: kinds.find(kind => kind === 'petty-cash') ?? kinds[0] ?? 'drop',
      amount: '',
      reason: '',
      witness: { username: '', pin: '' },
    }),
    problemsOf(typed) {
      const { witness } = backingOf(typed)
      return {
        ...(minorOf(typed.amount) === 0 && { amount: text.noAmount }),
        ...(lacksReason(typed) && { reason: drawerText.noReason }),
        ...(witness && !pin.safeParse(witness.pin).success && { witness: approvalText.missing.pin }),
      }
    },
    async send(typed) {
      const { kind, amount, reason } = typed
      const amountMinor = minorOf(amount)
      const backing = backingOf(typed)
      const slip = await tries.send(terminal.drawers.move, {
        unlessShort: sureOf.current !== `${kind} ${amount}`,
        ...(corrects && { corrects }),
        ...(shift && number !== safe && { shift: markOf(shift) }),
        ...backing,
        kind,
        amountMinor,
        currency,
        reason,
      })
      onDone({
        day: slip.day,
        number: slip.number,
        kind,
        amountMinor,
        currency,
        witness: backing.witness?.username,
      })
    },
  })
  const failure = action.state.status === 'failed' ? action.state.failure : undefined
  const isShort = isRefusal(failure, 'HOLDS_LESS')
  const askAgain = useEffectEvent(() => {
    const { what, next } = failureSentence(failure)
    confirmIfNeeded(`${what} ${next}`, () => {
      sureOf.current = `${draft.kind} ${draft.amount}`
      root.current?.requestSubmit()
    })
  })
  const forgetPin = useEffectEvent(() => set({ witness: { ...draft.witness, pin: '' } }))
  useEffect(() => {
    if (isRefusal(failure, 'HOLDS_LESS')) askAgain()
    if (isRefusal(failure, 'PIN_WRONG')) forgetPin()
  }, [failure])
  function submitUnlessOdd(event: FormEvent<HTMLFormElement>) {
    event.preventDefault()
    const isAsked = sureOf.current !== `${draft.kind} ${draft.amount}` && !lacksReason(draft)
    const doubt = isAsked && warningOf?.(draft.kind, minorOf(draft.amount))
    if (!doubt) return submit(event)
    confirmIfNeeded(doubt, () => {
      sureOf.current = `${draft.kind} ${draft.amount}`
      root.current?.requestSubmit()
    })
  }
  function onArrow(event: KeyboardEvent) {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (!by) return
    // Otherwise the arrow key would also move the caret, and the next digit would be inserted at the start.
    event.preventDefault()
    set({ kind: kinds[kinds.indexOf(draft.kind) + by] ?? draft.kind })
  }
  const root = useOwnKeys<HTMLFormElement>({ Escape: onLeave })
  useLayoutEffect(() => root.current?.querySelector('input')?.focus(), [root])

  return (
    <form ref={root} onSubmit={submitUnlessOdd} noValidate aria-label={title} className="grid gap-2">
      <h2 className="text-panel">{title}</h2>
      <div className="grid grid-cols-2 items-start gap-1.5">
        <Select
          {...field('kind')}
          label={text.kind}
          size="touch"
          options={kinds.map(value => ({ value, label: drawerPaperText.movements[value] }))}
        />
        <MoneyField
          {...field('amount')}
          label={text.amount}
          size="touch"
          currency={currency}
          onKeyDown={onArrow}
        />
      </div>
      <TextField
        {...field('reason')}
        label={drawerPaperText.reason}
        placeholder={needsReason(draft.kind) ? undefined : text.optional}
        size="touch"
        maxLength={300}
        dir="auto"
      />
      {(needsWitness(draft.amount) || needsApproval(draft)) && (
        <>
          <p className="text-ink-soft">
            {needsWitness(draft.amount)
              ? witnesses.length > 0
                ? text.witness
                : text.noWitness
              : text.needsApproval}
          </p>
          {(witnesses.length > 0 || !needsWitness(draft.amount)) && (
            <ApprovalFields
              hasReason
              mayBeAlone={mayBeAlone(draft.amount)}
              approvers={witnesses}
              value={witnessOf(draft)}
              error={problems.witness}
              onValue={witness => set({ witness })}
            />
          )}
        </>
      )}
      <FormFoot failure={failure && !isShort ? failureSentence(failure) : undefined} onLeave={onLeave}>
        <Button type="submit" kind="primary" size="touch" keys={counterText.keys.enter} busy={action.busy}>
          {text.record}
        </Button>
      </FormFoot>
    </form>
  )
}
