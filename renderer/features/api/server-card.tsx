import { useState } from 'react'
import type { ServerState } from '#shared/api/server-contract'
import { apiPrefix } from '#shared/api/venue-server'
import { newId } from '#shared/base/ids'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { CheckBox } from '../../ui/check-box'
import { Tag } from '../../ui/chip'
import { FailureCallout } from '../../ui/failure-callout'
import { TextField } from '../../ui/field'
import { PathField } from '../../ui/path-field'
import { Select } from '../../ui/select'
import { programsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'
import { useChecked } from '../../ui/use-form'
import { draftOf, problemsOf, type ServerDraft, settingsOf } from './server-draft'

const text = programsText.server
const reaches = ['off', 'computer', 'network'] as const
const sites = ['servesApi', 'servesWindow'] as const

/** Turns this till's server on and off, and shows what is encrypted. */
export function ServerCard({ server }: { server: ServerState }) {
  const [changes, setChanges] = useState<Partial<ServerDraft>>({})
  const draft = { ...draftOf(server.settings), ...changes }
  const set = (part: Partial<ServerDraft>) => setChanges(before => ({ ...before, ...part }))
  const save = useAction(async () => {
    await terminal.venueServer.set({ operationId: newId(), settings: settingsOf(draft) })
    setChanges({})
  })
  const { problems, submit } = useChecked(
    () => problemsOf(draft),
    () => save.run(),
  )
  const field = (name: 'port' | 'certificateFile' | 'keyFile') => ({
    name,
    label: text[name],
    value: draft[name],
    error: problems[name],
    onValue: (value: string) => set({ [name]: value }),
  })
  const encryption = settingsOf(draft)?.tls ? 'tls' : draft.reach

  return (
    <Card title={text.title} aside={<ServerTag server={server} />}>
      <form onSubmit={submit} noValidate autoComplete="off" className="grid gap-3 p-4">
        <div className="grid grid-cols-2 items-start gap-3">
          <Select
            label={text.reach}
            value={draft.reach}
            onValue={reach => set({ reach })}
            options={reaches.map(value => ({ value, label: text.reaches[value] }))}
          />
          {draft.reach !== 'off' && (
            <>
              <TextField {...field('port')} inputMode="numeric" />
              <PathField kind="file" {...field('certificateFile')} placeholder={text.fileOptional} />
              <PathField kind="file" {...field('keyFile')} placeholder={text.fileOptional} />
            </>
          )}
        </div>
        <p className={encryption === 'network' ? 'text-warn' : 'text-ink-soft'}>
          {text.encryption[encryption]}
        </p>
        {server.problem && <Callout tone="warn" title={text.problems[server.problem]} />}
        <FailureCallout state={save.state} />
        <div className="flex flex-wrap items-center gap-x-4">
          {draft.reach !== 'off' &&
            sites.map(site => (
              <CheckBox
                key={site}
                label={text[site]}
                checked={draft[site]}
                onChecked={is => set({ [site]: is })}
              />
            ))}
          <Button type="submit" kind="primary" busy={save.busy} className="ml-auto">
            {text.save}
          </Button>
        </div>
        <Addresses server={server} />
      </form>
    </Card>
  )
}

function ServerTag({ server: { settings, problem } }: { server: ServerState }) {
  if (problem) return <Tag tone="warn">{text.failing}</Tag>
  return <Tag tone={settings ? 'ok' : 'neutral'}>{settings ? text.on : text.off}</Tag>
}

function Addresses({ server: { settings, addresses } }: { server: ServerState }) {
  const line = (label: string, path: string) => (
    <p className="flex flex-wrap items-baseline gap-x-3 text-ink-soft">
      {label}
      {addresses.map(address => (
        <code key={address} className="select-all text-ink">
          {address + path}
        </code>
      ))}
    </p>
  )
  if (addresses.length === 0) return null
  return (
    <div role="status" className="grid gap-1 empty:hidden">
      {settings?.servesApi && line(text.explainedAt, apiPrefix)}
      {settings?.servesWindow && line(text.windowAt, '')}
    </div>
  )
}
