import { type ReactNode, useState } from 'react'
import type { DoorState } from '#shared/door/contract'
import { mayCall } from '#shared/users/roles'
import { useUser } from '../../../stores/session'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { CheckBox } from '../../../ui/check-box'
import { FailureCallout } from '../../../ui/failure-callout'
import { QrCode } from '../../../ui/qr-code'
import { useScans } from '../../../ui/scanner/use-scans'
import { Select } from '../../../ui/select'
import { useAction } from '../../../ui/use-action'
import { usePageKeys } from '../../../ui/use-page-keys'
import { dotted, performanceWords, text } from '../words'
import { isLongerThanName } from './scanning'
import { sound } from './signal'

interface SetupProps {
  state: DoorState
  eventId: string | undefined
  onDone(): void
}

export function Setup({ children, ...props }: SetupProps & { children: ReactNode }) {
  const { choice, performances, isAlone, phoneAddresses } = props.state
  const maySet = mayCall('cashier', useUser()?.role) || isAlone
  usePageKeys({ Escape: choice && props.onDone })
  // Intercept scans, because their keystrokes would otherwise change the form and submit it.
  useScans(isLongerThanName, () => sound('stop'))
  return (
    <main className="mx-auto flex h-full max-w-4xl flex-col gap-3 overflow-y-auto p-4">
      <header className="flex items-center justify-between">
        <h1 className="text-figure">{text.name}</h1>
        {children}
      </header>
      <div className="grid grid-cols-2 items-start gap-3">
        <Card title={text.setup.title}>
          {maySet && performances.length > 0 ? (
            <ChoiceForm {...props} />
          ) : (
            <div className="grid gap-3 p-4">
              <p>{maySet ? text.setup.nothing : text.setup.signIn}</p>
              {choice && (
                <Button size="touch" keys="Escape" onClick={props.onDone}>
                  {text.setup.goOn}
                </Button>
              )}
            </div>
          )}
        </Card>
        {choice && <PhonesCard addresses={phoneAddresses} maySet={maySet} />}
      </div>
    </main>
  )
}

function ChoiceForm({ state, eventId: wanted, onDone }: SetupProps) {
  const { choice, performances, nextId = '', timeZone } = state
  const isOffered = performances.some(one => one.eventId === wanted)
  const [eventId, setEventId] = useState(isOffered || (choice && !wanted) ? (wanted ?? '') : nextId)
  const [chosenDoor, setDoor] = useState(choice?.door ?? '')
  const [admitsSales, setAdmitsSales] = useState(choice?.admitsSales ?? false)
  const doors = [
    ...new Set(performances.flatMap(one => (!eventId || one.eventId === eventId ? one.doors : []))),
  ]
  const door = doors.find(one => one === chosenDoor)
  const action = useAction(async (opens: boolean) => {
    await (opens
      ? terminal.door.open({ eventId: eventId || undefined, door, admitsSales })
      : terminal.door.close())
    onDone()
  })
  return (
    <form
      className="grid gap-3 p-4"
      onSubmit={event => {
        event.preventDefault()
        void action.run(true)
      }}
    >
      <Select
        label={text.setup.performance}
        size="touch"
        value={eventId}
        onValue={setEventId}
        options={[
          ...performances.map(one => ({
            value: one.eventId,
            label: dotted(one.calledOff && text.results[one.calledOff], performanceWords(one, timeZone)),
          })),
          { value: '', label: text.setup.allOfToday },
        ]}
      />
      {doors.length > 0 && (
        <Select
          label={text.setup.door}
          size="touch"
          value={door ?? ''}
          onValue={setDoor}
          options={[
            { value: '', label: text.setup.anyDoor },
            ...doors.map(value => ({ value, label: text.door(value) })),
          ]}
        />
      )}
      <CheckBox label={text.setup.admitsSales} checked={admitsSales} onChecked={setAdmitsSales} />
      <FailureCallout state={action.state} />
      <div className="flex gap-2">
        <Button type="submit" kind="primary" size="touch" className="grow" keys="Enter" autoFocus>
          {choice ? text.setup.goOn : text.setup.open}
        </Button>
        {choice && (
          <Button size="touch" onClick={() => action.run(false)}>
            {text.setup.close}
          </Button>
        )}
      </div>
      <p className="text-ink-soft text-meta">{text.setup.note}</p>
    </form>
  )
}

function PhonesCard({ addresses, maySet }: { addresses: string[]; maySet: boolean }) {
  const [first] = addresses
  const action = useAction(async () => void (await terminal.door.setPhones({ areOn: !first })))
  return (
    <Card title={text.phones.title}>
      <div className="grid justify-items-start gap-3 p-4">
        <p>{first ? text.phones.read : text.phones.about}</p>
        {first && <QrCode code={first} />}
        {addresses.map(address => (
          <code key={address} className="select-all font-mono">
            {address}
          </code>
        ))}
        <FailureCallout state={action.state} />
        {maySet && (
          <Button size="touch" onClick={() => action.run()}>
            {first ? text.phones.off : text.phones.on}
          </Button>
        )}
      </div>
    </Card>
  )
}
