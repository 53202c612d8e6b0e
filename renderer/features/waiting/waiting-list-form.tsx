import { useState } from 'react'
import { joined } from '#shared/base/folded'
import { mailAddress } from '#shared/base/mail-address'
import { nationalNumber } from '#shared/base/national-number'
import { readableAddress } from '#shared/base/readable-address'
import { phoneNumber } from '#shared/customers/phone-number'
import type { BuyerName } from '#shared/orders/find-orders'
import type { WaitingList, WaitingListRow } from '#shared/waiting/contract'
import { placesAtMost, wished } from '#shared/waiting/entry'
import { useLikelyDoubles } from '../../stores/likely-doubles'
import { createTryIds } from '../../stores/try-ids'
import { terminal } from '../../transport'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { CheckBox } from '../../ui/check-box'
import { CustomerChoices, onChoiceKeys } from '../../ui/customer-choices'
import { TextField } from '../../ui/field'
import { FormFoot } from '../../ui/form-foot'
import { NumberField, typedCount } from '../../ui/number-field'
import { Select } from '../../ui/select'
import { named } from '../../ui/text'
import { failureSentence } from '../../ui/text/failures'
import { laterText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { type FormProblems, useChecked } from '../../ui/use-form'
import { useOwnKeys } from '../../ui/use-own-keys'

const words = laterText.waitingText
const text = words.form

const blank = {
  name: '',
  phone: '',
  email: '',
  count: '2',
  ticketType: '',
  maySitApart: false,
  hasWheelchair: false,
  isHere: false,
}
type WaitingListDraft = typeof blank

function draftOf(entry: WaitingListRow): WaitingListDraft {
  const {
    name,
    phone = '',
    email = '',
    ticketType = '',
    maySitApart = false,
    hasWheelchair = false,
    isHere,
  } = entry
  return {
    name,
    phone,
    email: readableAddress(email),
    count: String(entry.count),
    ticketType,
    maySitApart,
    hasWheelchair,
    isHere,
  }
}

const filled = (typed: string) => typed.trim() || undefined

function problemsOf(
  draft: WaitingListDraft,
  entries: readonly WaitingListRow[],
  isKnown: boolean,
): FormProblems {
  const [phone, email] = [filled(draft.phone), filled(draft.email)]
  const whoIs = (one: { name: string; phone?: string | undefined }) =>
    joined(one.name + nationalNumber(one.phone ?? ''))
  const isListed = entries.some(
    entry => !['bought', 'lapsed'].includes(entry.standing) && whoIs(entry) === whoIs(draft),
  )
  return {
    ...(phone && isListed && { name: text.listed }),
    ...(!isKnown && /[\d@]/.test(draft.name) && { name: text.numberInName }),
    ...(!filled(draft.name) && { name: text.noName }),
    ...(!phone && !email && !draft.isHere && { phone: text.noContact }),
    ...(phone && !phoneNumber.safeParse(phone).success && { phone: text.wrongPhone }),
    ...(email && !mailAddress.safeParse(email).success && { email: text.wrongEmail }),
    ...(!wished.safeParse({ count: typedCount(draft.count) }).success && {
      count: text.wrongCount(placesAtMost),
    }),
  }
}

/** Adds an entry to the waiting list, creating a customer record if the person is new. */
export function WaitingListForm(props: {
  eventId: string
  list: WaitingList
  areDoorsOpen: boolean
  /** The entry to edit. */
  before: WaitingListRow | undefined
  onEntered(username: string): void
  onLeave(): void
}) {
  const { eventId, list, areDoorsOpen, before, onEntered, onLeave } = props
  const [draft, setDraft] = useState(before ? draftOf(before) : { ...blank, isHere: areDoorsOpen })
  const set = (part: Partial<WaitingListDraft>) => setDraft(now => ({ ...now, ...part }))
  const [picked, pick] = useState<BuyerName | undefined>(before)
  const known = picked?.name === draft.name.trim() ? picked : undefined
  const [ids] = useState(() => ({ customer: createTryIds(), entry: createTryIds() }))
  const { doubles, areAllShown } = useLikelyDoubles(draft)
  const isSeated = list.ticketTypes.some(
    ticketType => ticketType.isSeated && ['', ticketType.type].includes(draft.ticketType),
  )

  const { state, busy, run } = useAction(async () => {
    if (!known && !(await areAllShown())) return
    const person = { name: draft.name.trim(), phone: filled(draft.phone), email: filled(draft.email) }
    const customer =
      known ?? (await terminal.customers.create({ username: ids.customer.idFor(person), ...person }))
    pick(customer)
    const entry = {
      eventId,
      username: customer.username,
      phone: person.phone === customer.phone ? undefined : person.phone,
      count: typedCount(draft.count) ?? 0,
      ticketType: filled(draft.ticketType),
      ...(!before && { isHere: draft.isHere }),
      ...(isSeated && { maySitApart: draft.maySitApart, hasWheelchair: draft.hasWheelchair }),
    }
    await ids.entry.send(
      step => (before ? terminal.waiting.amend(step) : terminal.waiting.enter(step)),
      entry,
    )
    onEntered(customer.username)
    onLeave()
  })
  const { problems, submit } = useChecked(
    () => problemsOf(draft, before ? [] : list.wishes, known !== undefined),
    () => run(),
  )
  const root = useOwnKeys<HTMLFormElement>({ Escape: onLeave, Enter: () => root.current?.requestSubmit() })

  function choose(customer: BuyerName) {
    pick(customer)
    set({
      name: customer.name,
      phone: filled(draft.phone) ?? customer.phone ?? '',
      email: readableAddress(customer.email) ?? '',
    })
    root.current?.querySelector<HTMLInputElement>('[name=count]')?.select()
    root.current?.querySelector<HTMLInputElement>('[name=count]')?.focus()
  }
  const field = (name: 'name' | 'phone' | 'email' | 'count') => ({
    name,
    label: text[name],
    autoComplete: 'off',
    value: draft[name],
    error: problems[name],
    onValue: (value: string) => set({ [name]: value }),
  })
  const box = (name: 'maySitApart' | 'hasWheelchair' | 'isHere') => (
    <CheckBox label={words[name]} checked={draft[name]} onChecked={value => set({ [name]: value })} />
  )
  return (
    <Card title={before ? words.acts.amend : words.acts.add}>
      <form
        ref={root}
        onSubmit={submit}
        onKeyDown={onChoiceKeys}
        noValidate
        className="grid grid-cols-1 gap-2 px-4 py-3"
      >
        <TextField {...field('name')} maxLength={120} autoFocus={!before} disabled={before !== undefined} />
        <div className="grid grid-cols-[minmax(0,1fr)_5rem] gap-2">
          <TextField {...field('phone')} type="tel" maxLength={40} />
          <NumberField
            {...field('count')}
            autoFocus={before !== undefined}
            onFocus={({ target }) => target.select()}
          />
        </div>
        <div className="grid grid-cols-2 gap-2">
          <TextField {...field('email')} maxLength={254} disabled={known !== undefined} />
          <Select
            label={text.ticket}
            value={draft.ticketType}
            options={[
              { value: '', label: words.anyTicket },
              ...list.ticketTypes.map(({ type, name }) => ({ value: type, label: named(name) })),
            ]}
            onValue={ticketType => set({ ticketType })}
          />
        </div>
        <div className="flex flex-wrap gap-x-4">
          {isSeated && box('maySitApart')}
          {isSeated && box('hasWheelchair')}
          {!before && box('isHere')}
        </div>
        {!known && <CustomerChoices title={text.known} customers={doubles} onChoose={choose} />}
        <FormFoot
          failure={state.status === 'failed' ? failureSentence(state.failure) : undefined}
          onLeave={onLeave}
        >
          <Button type="submit" kind="primary" size="touch" keys="Enter" busy={busy}>
            {before ? words.acts.amend : text.save}
          </Button>
        </FormFoot>
      </form>
    </Card>
  )
}
