import { type FormEvent, useState } from 'react'
import { Link } from 'wouter'
import { isMailAddress } from '#shared/base/mail-address'
import { shopPaths } from '#shared/shop/paths'
import { Button, cardLook, EmailField, linkLook, Notice, Title } from '../parts/controls'
import { Problem } from '../parts/problem'
import { shop } from '../state/client'
import { useCall } from '../state/use-call'
import { useVisit } from '../state/visit'
import { text, words } from '../words'

export function FindTicketsPage() {
  const last = useVisit(state => state.orders[0])
  const [typed, setTyped] = useState('')
  const [outcome, setOutcome] = useState<{ sentTo?: string; error?: string }>({})
  const { run, isBusy, failure } = useCall()
  const say = text.find

  function submit(event: FormEvent) {
    event.preventDefault()
    const email = typed.trim()
    if (!isMailAddress(email)) return setOutcome({ error: words.guestText.problems.email })
    setOutcome({})
    void run(() => shop.sendTicketsAgain({ email }).then(() => setOutcome({ sentTo: email })))
  }

  return (
    <form noValidate onSubmit={submit} className={`${cardLook} mx-auto grid w-full max-w-110 gap-4 p-5`}>
      <Title className="text-figure">{say.title}</Title>
      <p className="text-ink-soft">{say.how}</p>
      <EmailField value={typed} onValue={setTyped} error={outcome.error} />
      <Button type="submit" kind="primary" aria-busy={isBusy}>
        {say.send}
      </Button>
      <Problem failure={failure} />
      {outcome.sentTo && <Notice role="alert" tone="ok" {...say.sent(outcome.sentTo)} />}
      {last && (
        <Link href={shopPaths.order(last.token)} className={`${linkLook} justify-self-center py-2.5`}>
          {text.order.viewLast}
        </Link>
      )}
    </form>
  )
}
