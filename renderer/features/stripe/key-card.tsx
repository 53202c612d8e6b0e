import { type FormEvent, useState } from 'react'
import { newId } from '#shared/base/ids'
import type { StripeSetup } from '#shared/stripe/contract'
import { permissionNames } from '#shared/stripe/stripe'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { stripeText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = stripeText.key

/** Explains how to create a restricted key, and stores it on this till. */
export function KeyCard({ setup, onChanged }: { setup: StripeSetup; onChanged(): void }) {
  const [key, setKey] = useState('')
  const [isSaved, setSaved] = useState(false)
  const save = useAction(async () => {
    setSaved(false)
    await terminal.stripe.connect({ operationId: newId(), key })
    setKey('')
    setSaved(true)
    onChanged()
  })
  const submit = (event: FormEvent) => {
    event.preventDefault()
    void save.run()
  }
  return (
    <Card title={setup.keptBy ? text.replace : text.title}>
      <form className="grid gap-3 p-4" onSubmit={submit}>
        <p>{setup.isPractice ? text.createTest : text.create}</p>
        <ul
          lang="en"
          className="select-text columns-2 rounded-control bg-sunken px-3 py-2 font-mono text-meta"
        >
          {Object.values(permissionNames).map(name => (
            <li key={name}>{name}</li>
          ))}
        </ul>
        <TextField
          label={text.label}
          name="key"
          type="password"
          autoComplete="off"
          maxLength={300}
          placeholder={setup.isPractice ? 'rk_test_…' : 'rk_live_…'}
          value={key}
          onValue={setKey}
          hint={text.hint}
        />
        <FailureCallout state={save.state} />
        {isSaved && setup.keptBy && <Callout tone="ok" title={text.saved} />}
        <Button type="submit" kind="primary" className="justify-self-end" busy={save.busy}>
          {text.save}
        </Button>
      </form>
    </Card>
  )
}
