import { KeyRound, Pencil } from 'lucide-react'
import { type FormEvent, useState } from 'react'
import { newId } from '#shared/base/ids'
import type { SellingTill } from '#shared/tills/invitations-contract'
import { useComputers } from '../../stores/computers'
import { useTimeZone } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Button, IconButton } from '../../ui/button'
import { Tag } from '../../ui/chip'
import { dayAndTime, dayAndYear, venueNow } from '../../ui/dates'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { tillsText as text } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const revoke = async (id: string) => void (await terminal.invitations.revoke({ id }))

/** Warns about the consequences of revoking a till's access, and asks for confirmation. */
function RevokeForm({ id, till, onEnd }: { id: string; till: string; onEnd(): void }) {
  const { state, busy, run } = useAction(revoke)
  return (
    <div className="grid gap-3 bg-sunken px-4 py-3">
      <p className="text-ink-soft">{text.warning(till)}</p>
      <FailureCallout state={state} />
      <div className="flex gap-2">
        <Button kind="danger" busy={busy} autoFocus onClick={async () => (await run(id)) && onEnd()}>
          {text.confirm(till)}
        </Button>
        <Button kind="quiet" onClick={onEnd}>
          {text.keep}
        </Button>
      </div>
    </div>
  )
}

const renew = async (id: string) => void (await terminal.invitations.renew({ id }))

/**
 * One till, with its name, computer and running status. An invited till can have its access revoked or its certificate
 * renewed.
 * @param addresses this computer's addresses
 */
export function TillRow({ till, addresses = [] }: { till: SellingTill; addresses?: string[] | undefined }) {
  const { terminalId, name, computer, running, isOwn, invited } = till
  const [open, setOpen] = useState<'rename' | 'revoke'>()
  const timeZone = useTimeZone()
  const renewal = useAction(renew)
  const called = terminalId ?? computer
  const about = [
    name && computer,
    isOwn && text.own,
    running && text.version(till.version),
    invited && text.invited(dayAndTime(invited.since, venueNow(), timeZone)),
    invited && (invited.isRenewing ? text.renewing : text.until(dayAndYear(invited.until, timeZone))),
  ].filter(Boolean)
  const end = () => setOpen(undefined)
  return (
    <li className="border-line border-t first:border-t-0">
      <div className="flex min-h-12 items-center gap-3 px-4 py-1.5">
        <span className="w-10 shrink-0 text-label">{terminalId ?? '–'}</span>
        <span className="min-w-0 grow">
          <span dir="auto" className="block truncate">
            {name ?? computer}
          </span>
          {about.length > 0 && (
            <span className="block truncate text-ink-soft text-meta">{about.join(' · ')}</span>
          )}
        </span>
        <Presence till={till} />
        {invited && (
          <Button
            size="small"
            disabled={open !== undefined}
            aria-label={text.revokeTill(called)}
            onClick={() => setOpen('revoke')}
          >
            {text.revoke}
          </Button>
        )}
        {invited && (
          <IconButton
            size="small"
            label={text.renew(called)}
            disabled={invited.isRenewing || renewal.busy}
            onClick={() => void renewal.run(invited.id)}
          >
            <KeyRound size={14} aria-hidden />
          </IconButton>
        )}
        {terminalId && (
          <IconButton
            size="small"
            label={text.renameTill(terminalId)}
            disabled={open !== undefined}
            onClick={() => setOpen('rename')}
          >
            <Pencil size={14} aria-hidden />
          </IconButton>
        )}
      </div>
      {invited && !invited.reachable && (
        <p className="px-4 pb-2.5 text-warn">{text.unreachable(invited.address, addresses)}</p>
      )}
      <FailureCallout state={renewal.state} />
      {invited && open === 'revoke' && <RevokeForm id={invited.id} till={called} onEnd={end} />}
      {terminalId && open === 'rename' && <RenameForm {...{ terminalId, name }} onEnd={end} />}
    </li>
  )
}

/** The running status comes from the cluster, so it is stale during an outage. */
function Presence({ till: { terminalId, running, isOwn } }: { till: SellingTill }) {
  const topology = useComputers(state => state.topology)
  if (topology?.shutOut?.some(({ till }) => till && till === terminalId)) return <Tag>{text.shutOut}</Tag>
  if (!running) return <Tag>{terminalId ? text.stopped : text.waiting}</Tag>
  if (isOwn || !topology?.stop) return <Tag tone="ok">{text.running}</Tag>
  const isSilent = topology.computers.some(
    ({ till, role, isOn }) => till === terminalId && role !== 'till' && !isOn,
  )
  return isSilent ? <Tag tone="danger">{text.silent}</Tag> : <Tag>{text.unknown}</Tag>
}

type RenameTillInput = Parameters<typeof terminal.settings.renameTill>[0]

const rename = async (wanted: RenameTillInput) => void (await terminal.settings.renameTill(wanted))

/** Renames a till. */
function RenameForm(props: { terminalId: string; name: string | undefined; onEnd(): void }) {
  const { terminalId, onEnd } = props
  const [name, setName] = useState(props.name ?? '')
  const [operationId, setOperationId] = useState(newId)
  const [checked, setChecked] = useState(false)
  const { state, busy, run } = useAction(rename)
  const isWrong = name.trim() === '' || name.trim().length > 80

  async function submit(event: FormEvent) {
    event.preventDefault()
    setChecked(true)
    if (!isWrong && (await run({ operationId, terminalId, name: name.trim() }))) onEnd()
  }

  return (
    <form onSubmit={submit} noValidate className="grid gap-3 bg-sunken px-4 py-3">
      <TextField
        {...{ label: text.name, name: 'name', value: name, hint: text.nameHint }}
        onValue={typed => {
          setName(typed)
          // A different name is a new operation, not a retry.
          setOperationId(newId())
        }}
        error={checked && isWrong ? text.noName : undefined}
        autoComplete="off"
        autoFocus
        dir="auto"
      />
      <FailureCallout state={state} />
      <div className="flex gap-2">
        <Button type="submit" kind="primary" busy={busy}>
          {text.save}
        </Button>
        <Button kind="quiet" onClick={onEnd}>
          {text.cancel}
        </Button>
      </div>
    </form>
  )
}
