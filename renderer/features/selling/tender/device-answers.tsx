import { CreditCard } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { type CardDeviceKind, isIntegrated } from '#shared/cards/card-device'
import { pageTill } from '../../../sale/page-till'
import type { AskedCard, DeviceResult } from '../../../sale/payment/card-device'
import { Button } from '../../../ui/button'
import { TextField } from '../../../ui/field'
import { loadedLater, Nothing } from '../../../ui/loaded-later'
import { noteIgnoredKey } from '../../../ui/stray-enter'
import { counterText, tenderText } from '../../../ui/text'
import { useMeantEnter } from '../../../ui/use-meant-enter'
import { useOwnKeys } from '../../../ui/use-own-keys'
import { CardFrame } from './card-frame'
import { Problem } from './panel'

const text = tenderText.card

const AtDriven = loadedLater('AtDriven', () => import('./driven-card'), Nothing)

interface DevicePrompt {
  card: AskedCard
  amount: string
  /** The order's number. */
  number: string
  /** The explanation that the cashier sees when a real card device is in use. */
  why?: string
  /** The charge has not started yet. An integrated card terminal is told to start it when this prompt is shown. */
  chargesItself?: boolean
  onWord(word: DeviceResult): void
  /** Additional content for this payment. */
  children?: ReactNode
}

/** Shows the status of an integrated card terminal. For other devices, lets the cashier enter the result. */
export function DeviceAnswers({ kind, ...asked }: DevicePrompt & { kind: CardDeviceKind }) {
  if (isIntegrated(kind)) return <AtDriven {...asked} isReader={kind === 'reader'} />
  const onWord = (word: DeviceResult) => {
    pageTill.drivenDevice.useRefused.setState({}, true)
    asked.onWord(word)
  }
  return kind === 'simulated' ? <Simulated {...asked} /> : <OnTheCounter {...asked} onWord={onWord} />
}

function OnTheCounter({ amount, why = text.keyInWhy, onWord, children }: DevicePrompt) {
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

function Simulated({ amount, number, onWord, children }: DevicePrompt) {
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
  onWord(word: DeviceResult): void
  charged: { name: string; onPress: () => void; disabled: boolean }
  children: ReactNode
}) {
  const { title, why, amount, onWord, charged, children } = props
  const declined = () => onWord({ says: 'declined' })
  const noAnswer = () => onWord({ says: 'nothing' })
  const enter = useMeantEnter()
  const [wasIgnored, setIgnored] = useState(false)
  const ignore = () => setIgnored(true)
  const ignoreDigit = () => {
    noteIgnoredKey()
    ignore()
  }
  const root = useOwnKeys(
    {
      Enter: () => enter.isMeant() && charged.onPress(),
      ...Object.fromEntries([...'0123456789'].map(digit => [digit, ignoreDigit])),
      Escape: ignore,
      'Alt+N': declined,
      'Alt+U': noAnswer,
    },
    true,
  )
  return (
    <CardFrame
      root={root}
      icon={<CreditCard size={18} aria-hidden className="text-accent" />}
      title={title}
      why={why}
    >
      {children}
      {enter.refusal}
      {wasIgnored && <Problem>{counterText.keyNeeds.answer}</Problem>}
      <Button kind="primary" size="tender" keys="Enter" disabled={charged.disabled} onClick={charged.onPress}>
        <span className="grow text-left">{charged.name}</span>
        <span className="tabular-nums">{amount}</span>
      </Button>
      <div className="grid grid-cols-2 gap-1.5">
        <Button size="touch" keys="Alt+N" onClick={declined}>
          {text.declined}
        </Button>
        <Button size="touch" keys="Alt+U" onClick={noAnswer}>
          {text.noAnswer}
        </Button>
      </div>
    </CardFrame>
  )
}
