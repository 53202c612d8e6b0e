import { type KeyboardEvent, useState } from 'react'
import type { PriceKind } from '#shared/events/event'
import { Button } from '../../ui/button'
import { eventsText } from '../../ui/text/later'
import { PriceKindFields } from './price-kind-fields'
import { kindDraftOf, kindFrom, kindProblems } from './price-kinds'

const text = eventsText.priceTypes

interface NewPriceKindProps {
  known: readonly PriceKind[]
  /** Called with no argument when the user cancels. */
  onDone(kind?: PriceKind): void
}

/** Creates a price type from within the event form. Enter adds the price type without submitting the outer form. */
export function NewPriceKind({ known, onDone }: NewPriceKindProps) {
  const [draft, setDraft] = useState(kindDraftOf)
  const [isChecked, setChecked] = useState(false)
  const problems = kindProblems(draft, known)
  const add = () => (Object.keys(problems).length > 0 ? setChecked(true) : onDone(kindFrom(draft, known)))
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Escape') onDone()
    if (event.key !== 'Enter' || event.target instanceof HTMLButtonElement) return
    event.preventDefault()
    add()
  }
  return (
    <fieldset onKeyDown={onKeyDown} className="grid min-w-0 gap-2 rounded-control bg-sunken p-3">
      <legend className="sr-only">{text.new}</legend>
      <PriceKindFields draft={draft} problems={isChecked ? problems : {}} onDraft={setDraft} />
      <div className="flex gap-2">
        <Button size="small" keys="Enter" onClick={add}>
          {text.add}
        </Button>
        <Button size="small" kind="quiet" keys="Esc" onClick={() => onDone()}>
          {text.cancel}
        </Button>
      </div>
    </fieldset>
  )
}
