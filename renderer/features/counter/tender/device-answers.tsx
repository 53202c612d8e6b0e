import { CreditCard } from 'lucide-react'
import { type ReactNode, type RefObject, useState } from 'react'
import type { CardDeviceKind } from '#shared/domain/card-device'
import type { DeviceWord } from '../../../till/payment/card-device'
import { Button } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { TextField } from '../../../ui/field'
import { tenderText } from '../../../ui/text'
import { Problem } from './panel'
import { useOwnKeys } from './use-own-keys'

const text = tenderText.card

interface Asked {
  amount: string
  /** The order's number. */
  number: string
  /** The explanation shown to the cashier for a real device. */
  why?: string
  onWord(word: DeviceWord): void
  /** What else belongs to this payment. */
  children?: ReactNode
}

/** Lets the cashier enter the card device's result, or act as the customer's card on a simulated device. */
export function DeviceAnswers({ kind, ...asked }: Asked & { kind: CardDeviceKind }) {
  return kind === 'simulated' ? <Simulated {...asked} /> : <OnTheCounter {...asked} />
}

function OnTheCounter({ amount, why = text.keyInWhy, onWord, children }: Asked) {
  const [reference, setReference] = useState('')
  const [lastFour, setLastFour] = useState('')
  const isBad = lastFour !== '' && !/^\d{4}$/.test(lastFour)
  const charged = () => {
    if (isBad) return
    onWord({
      says: 'charged',
      ...(reference.trim() && { reference: reference.trim() }),
      ...(lastFour && { cardLastFour: lastFour }),
    })
  }
  return (
    <Answers
      title={text.keyIn(amount)}
      {...{ why, amount, onWord }}
      charged={{ name: text.charged, onPress: charged, disabled: isBad }}
    >
      {children}
      <div className="grid grid-cols-[1fr_--spacing(24)] gap-1.5">
        <TextField
          label={text.reference}
          value={reference}
          onValue={setReference}
          size="touch"
          maxLength={80}
          autoComplete="off"
          placeholder={text.optional}
        />
        <TextField
          label={text.lastFour}
          value={lastFour}
          onValue={setLastFour}
          size="touch"
          inputMode="numeric"
          autoComplete="off"
          maxLength={4}
          placeholder={text.optional}
        />
      </div>
      {isBad && <Problem>{text.badLastFour}</Problem>}
    </Answers>
  )
}

function Simulated({ amount, number, onWord, children }: Asked) {
  const approve = () => onWord({ says: 'charged', reference: `SIM-${number}`, cardLastFour: '4242' })
  return (
    <Answers
      title={text.waiting(amount)}
      why={text.waitingWhy}
      {...{ amount, onWord }}
      charged={{ name: text.approve, onPress: approve, disabled: false }}
    >
      {children}
    </Answers>
  )
}

function Answers(props: {
  title: string
  why: string
  amount: string
  onWord(word: DeviceWord): void
  charged: { name: string; onPress: () => void; disabled: boolean }
  children: ReactNode
}) {
  const { title, why, amount, onWord, charged, children } = props
  const declined = () => onWord({ says: 'declined' })
  const noAnswer = () => onWord({ says: 'nothing' })
  const root = useOwnKeys({ Enter: charged.onPress, D: declined, N: noAnswer }, true)
  return (
    <CardFrame
      root={root}
      icon={<CreditCard size={18} aria-hidden className="text-accent" />}
      title={title}
      why={why}
    >
      {children}
      <Button kind="primary" size="tender" keys="Enter" disabled={charged.disabled} onClick={charged.onPress}>
        <span className="grow text-left">{charged.name}</span>
        <span className="tabular-nums">{amount}</span>
      </Button>
      <div className="grid grid-cols-2 gap-1.5">
        <Button size="touch" keys="D" onClick={declined}>
          {text.declined}
        </Button>
        <Button size="touch" keys="N" onClick={noAnswer}>
          {text.noAnswer}
        </Button>
      </div>
    </CardFrame>
  )
}

/** The frame around a card payment's messages. It replaces the tender. */
export function CardFrame(props: {
  root?: RefObject<HTMLElement | null>
  tone?: 'warn'
  icon: ReactNode
  title: string
  why: string
  children: ReactNode
}) {
  const { root, tone, icon, title, why, children } = props
  return (
    <section
      ref={root}
      role={tone ? 'alert' : 'status'}
      aria-label={title}
      className="grid grid-cols-1 gap-1.5"
    >
      <header
        className={classes(
          'flex gap-2.5 rounded-control border px-3 py-2',
          tone ? 'border-warn-line bg-warn-soft' : 'border-accent-line bg-accent-soft',
        )}
      >
        <span className="mt-0.5 shrink-0">{icon}</span>
        <div className="min-w-0">
          <h3 className="text-label">{title}</h3>
          <p className="text-ink-soft text-meta">{why}</p>
        </div>
      </header>
      {children}
    </section>
  )
}
