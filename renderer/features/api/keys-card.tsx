import { useState } from 'react'
import type { ApiKey } from '#shared/api/api-keys'
import { terminal } from '../../transport'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { Table } from '../../ui/table'
import { programsText } from '../../ui/text/later'
import { type ActionState, useAction } from '../../ui/use-action'

const text = programsText.keys

interface KeysCardProps {
  /** Undefined until they are read. */
  keys: readonly ApiKey[] | undefined
  reading: ActionState
  onRevoked(keyId: string): void
}

/** The house's keys. One press revokes a key. */
export function KeysCard({ keys, reading, onRevoked }: KeysCardProps) {
  const [revoked, setRevoked] = useState<string>()
  const revoke = useAction(async ({ keyId, name }: ApiKey) => {
    setRevoked(undefined)
    await terminal.apiKeys.revoke({ keyId })
    setRevoked(name)
    onRevoked(keyId)
  })
  const revokeButton = (key: ApiKey) => (
    <Button
      size="small"
      kind="danger"
      aria-label={text.revokeNamed(key.name)}
      // The second click of a double click would hit the key that has moved up.
      onClick={({ detail: clicks }) => clicks < 2 && void revoke.run(key)}
    >
      {text.revoke}
    </Button>
  )
  return (
    <Card title={text.title} className="overflow-hidden">
      {keys && (
        <Table<ApiKey>
          caption={text.list}
          rows={keys}
          rowKey={key => key.keyId}
          empty={text.none}
          columns={[
            { id: 'name', title: text.name, cell: key => <bdi>{key.name}</bdi>, className: 'wrap-anywhere' },
            { id: 'task', title: text.task, cell: key => <Task {...key} /> },
            { id: 'revoke', title: '', cell: revokeButton, align: 'end' },
          ]}
        />
      )}
      <div className="grid gap-3 p-4 empty:hidden">
        <FailureCallout state={reading} />
        <FailureCallout state={revoke.state} />
        {revoked && <Callout tone="ok" title={text.revoked(revoked)} />}
      </div>
    </Card>
  )
}

function Task({ task, perMinute }: ApiKey) {
  return (
    <span className="grid py-1">
      {text.tasks[task]}
      <span className="text-ink-faint text-meta">{text.limit(perMinute)}</span>
    </span>
  )
}
