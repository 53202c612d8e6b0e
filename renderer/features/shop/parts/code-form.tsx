import { useState } from 'react'
import { useCall } from '../state/use-call'
import { text } from '../words'
import { Button, Field, linkLook } from './controls'
import { explain } from './problem'

interface CodeFormProps {
  question: string
  label: string
  onCode(code: string): Promise<void>
}

/** A field for a code, folded away because most customers have none. */
export function CodeForm({ question, label, onCode }: CodeFormProps) {
  const [typed, setTyped] = useState('')
  const { run, isBusy, failure } = useCall()
  const problem = failure === undefined ? undefined : explain(failure)
  return (
    <details>
      <summary className={`${linkLook} w-fit cursor-pointer py-2.5`}>{question}</summary>
      <form
        onSubmit={event => {
          event.preventDefault()
          if (typed.trim()) void run(() => onCode(typed.trim()).then(() => setTyped('')))
        }}
      >
        <Field
          name="code"
          label={label}
          value={typed}
          onValue={setTyped}
          maxLength={80}
          autoComplete="off"
          autoCapitalize="characters"
          error={problem && `${problem.what} ${problem.next}`}
        >
          <Button type="submit" aria-busy={isBusy}>
            {text.apply}
          </Button>
        </Field>
      </form>
    </details>
  )
}
