import { useState } from 'react'
import type { InvitationsState } from '#shared/tills/invitations-contract'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { CopyButton } from '../../ui/copy-button'
import { formatCountdown } from '../../ui/countdown'
import { FailureCallout } from '../../ui/failure-callout'
import { Select } from '../../ui/select'
import { tillsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useNow } from '../../ui/use-now'

const text = tillsText.invite

const invite = async (address: string, keepsData: boolean) =>
  void (await terminal.invitations.invite({ address, keepsData }))
const withdraw = async () => void (await terminal.invitations.withdraw({}))

/** Creates an invitation code for another till, and shows it until it is used. */
export function InviteCard({ state }: { state: InvitationsState }) {
  const { addresses, invitation, ended } = state
  const end = ended && text.ended[ended]
  return (
    <Card title={text.title}>
      <div className="grid gap-3 p-4">
        {end && !invitation && (
          <Callout tone={ended === 'joined' ? 'ok' : 'warn'} title={end.title}>
            {end.next}
          </Callout>
        )}
        {invitation ? (
          <OpenInvitation invitation={invitation} />
        ) : !addresses ? (
          <p className="text-ink-soft">{text.elsewhere}</p>
        ) : (
          <InviteForm addresses={addresses} />
        )}
      </div>
    </Card>
  )
}

function InviteForm({ addresses }: { addresses: readonly string[] }) {
  const [chosen, setChosen] = useState<string>()
  const [keepsData, setKeepsData] = useState(false)
  const { state, busy, run } = useAction(invite)
  // The chosen network may disappear while the form is open.
  const address = addresses.find(each => each === chosen) ?? addresses[0]
  if (address === undefined) return <p className="text-warn">{text.noNetwork}</p>
  return (
    <>
      <p className="text-ink-soft">{text.intro}</p>
      <fieldset disabled={busy}>
        <legend className="text-label">{text.stays}</legend>
        {[true, false].map(answer => (
          <label key={String(answer)} className="flex min-h-8 items-center gap-2">
            <input
              type="radio"
              name="keepsData"
              checked={keepsData === answer}
              onChange={() => setKeepsData(answer)}
              className="size-4 shrink-0 accent-accent-fill"
            />
            {answer ? text.keepsData : text.onlySells}
          </label>
        ))}
      </fieldset>
      {addresses.length > 1 && (
        <Select
          label={text.address}
          value={address}
          options={addresses.map(value => ({ value, label: value }))}
          onValue={setChosen}
        />
      )}
      <FailureCallout state={state} />
      <Button kind="primary" busy={busy} onClick={() => void run(address, keepsData)}>
        {text.submit}
      </Button>
    </>
  )
}

function OpenInvitation({ invitation }: { invitation: NonNullable<InvitationsState['invitation']> }) {
  const { code, until } = invitation
  const leftMs = Math.max(0, Date.parse(until) - useNow(1_000))
  const { state, busy, run } = useAction(withdraw)
  return (
    <>
      <div className="flex items-center gap-2 rounded-control bg-sunken p-3">
        <output aria-label={text.code} className="grow font-mono text-panel leading-7">
          {[code.slice(0, 24), code.slice(24)].map(line => (
            <span key={line} className="block whitespace-nowrap">
              {line}
            </span>
          ))}
        </output>
        <CopyButton text={code} label={text.copy} done={text.copied} />
      </div>
      <p className="text-ink-soft">{text.how}</p>
      <FailureCallout state={state} />
      <div className="flex items-center gap-2">
        <p className="grow text-ink-soft">{text.left(formatCountdown(leftMs))}</p>
        <Button busy={busy} onClick={() => void run()}>
          {text.withdraw}
        </Button>
      </div>
    </>
  )
}
