import { useState } from 'react'
import { type ApiKey, isLimited } from '#shared/api/api-keys'
import type { KeyReservations } from '#shared/api/keys-contract'
import { Callout } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FailureCallout } from '../../ui/failure-callout'
import { Table } from '../../ui/table'
import { programsText } from '../../ui/text/later'
import type { ActionState } from '../../ui/use-action'
import { LeftReservations } from './left-reservations'
import { RevokeQuestion } from './revoke-question'
import { ShareForm } from './share-field'

const { keys: text, share } = programsText

interface KeysCardProps {
  /** Undefined until loaded. */
  keys: readonly ApiKey[] | undefined
  unpaid: readonly KeyReservations[]
  reading: ActionState
  onChanged(): void
  onRevoked(keyId: string): void
}

/** The venue's API keys. */
export function KeysCard({ keys, unpaid, reading, onChanged, onRevoked }: KeysCardProps) {
  const [editedId, setEditedId] = useState<string>()
  const edited = keys?.find(key => key.keyId === editedId)
  const endEdit = () => {
    setEditedId(undefined)
    onChanged()
  }
  const [revoked, setRevoked] = useState<string>()
  const [asked, setAsked] = useState<ApiKey>()
  const reservedBy = (key: ApiKey) => unpaid.find(({ name }) => name === key.name)?.places
  const afterRevoking = ({ keyId, name }: ApiKey) => {
    setAsked(undefined)
    setRevoked(name)
    onRevoked(keyId)
  }
  const buttons = (key: ApiKey) => (
    <span className="flex flex-wrap justify-end gap-1.5 py-1">
      {key.task === 'sell' && (
        <Button size="small" aria-label={share.changeNamed(key.name)} onClick={() => setEditedId(key.keyId)}>
          {share.change}
        </Button>
      )}
      <Button
        size="small"
        kind="danger"
        aria-label={text.revokeNamed(key.name)}
        onClick={() => setAsked(key)}
      >
        {text.revoke}
      </Button>
    </span>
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
            {
              id: 'task',
              title: text.task,
              cell: key => <Task {...key} places={reservedBy(key)} />,
            },
            { id: 'revoke', title: '', cell: buttons, align: 'end' },
          ]}
        />
      )}
      <div className="grid gap-3 p-4 empty:hidden">
        {edited && <ShareForm key={edited.keyId} of={edited} onEnd={endEdit} />}
        <FailureCallout state={reading} />
        {asked && (
          <RevokeQuestion
            key={asked.keyId}
            of={asked}
            reservedPlaces={reservedBy(asked) ?? 0}
            onRevoked={() => afterRevoking(asked)}
            onKept={() => setAsked(undefined)}
          />
        )}
        {revoked && !asked && <Callout tone="ok" title={text.revoked(revoked)} />}
        <LeftReservations
          left={unpaid.filter(({ name }) => !keys?.some(key => key.name === name))}
          onChanged={onChanged}
        />
      </div>
    </Card>
  )
}

function Task({ task, perMinute, sharePercent = 100, places }: ApiKey & { places: number | undefined }) {
  return (
    <span className="grid py-1">
      {text.tasks[task]}
      <span className="text-ink-faint text-meta">{text.limit(perMinute)}</span>
      {task === 'sell' && (
        <span className="text-ink-faint text-meta">
          {isLimited({ sharePercent }) ? share.upTo(sharePercent) : share.none}
          {places !== undefined && ` · ${share.reserved(places)}`}
        </span>
      )}
    </span>
  )
}
