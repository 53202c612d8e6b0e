import { useEffect, useId, useRef, useState } from 'react'
import { isRefusal } from '#shared/contract/refusals'
import { formatCountdown, useCountdown } from '../../../ui/countdown'
import { Key } from '../parts/controls'
import { choose } from '../state/basket'
import { boxOffice, isInFoyer, leave, tellFailure, useVisit, useWelcome } from '../state/visit'
import { text } from '../words'
import { type KioskTimeout, nextEnding } from './patience'

/** Ends an idle visit. Before anything is discarded, it prompts the customer and offers more time. */
export function StillThere() {
  const { at: place, rules } = useWelcome()
  const { touchedAt, deadlineAt, basket, customer, view, service } = useVisit()
  /** The basket that has reached the venue's limit on extensions. */
  const [exhausted, setExhausted] = useState<string>()
  const ending = nextEnding({
    isShared: place === 'foyer',
    idleMs: rules.idleMs,
    touchedAt,
    deadlineAt: basket && basket.orderId !== exhausted ? deadlineAt : undefined,
    hasBegun: Boolean(basket ?? customer),
    view: view.is,
    service: service?.is,
  })
  const leavesAt = ending?.of === 'visit' ? ending.at : undefined
  useEffect(() => {
    if (leavesAt === undefined) return
    const timer = setTimeout(leave, leavesAt - performance.now())
    return () => clearTimeout(timer)
  }, [leavesAt])

  function stay() {
    useVisit.setState({ touchedAt: performance.now() })
    boxOffice.stay({}).catch((failure: unknown) => {
      if (isRefusal(failure, 'HELD_LONG_ENOUGH')) setExhausted(basket?.orderId)
      tellFailure(failure)
    })
  }
  return (
    ending?.askAt !== undefined && (
      <From
        at={ending.askAt}
        ending={ending}
        loses={basket ? 'basket' : customer ? 'visit' : 'screen'}
        stay={stay}
      />
    )
  )
}

interface TimeoutPromptProps {
  ending: KioskTimeout
  loses: 'basket' | 'visit' | 'screen'
  stay(): void
}

const From = ({ at, ...question }: TimeoutPromptProps & { at: number }) =>
  useCountdown(at) === 0 && <Question {...question} />

function Question({ ending, loses, stay }: TimeoutPromptProps) {
  const ref = useRef<HTMLDialogElement>(null)
  const id = useId()
  const leftMs = useCountdown(ending.at)
  useEffect(() => {
    const dialog = ref.current
    const focused = document.activeElement
    dialog?.showModal()
    if (isInFoyer()) chime()
    return () => {
      dialog?.close()
      if (focused instanceof HTMLElement) focused.focus()
    }
  }, [])
  const say = text.stillThere
  return (
    <dialog
      ref={ref}
      role="alertdialog"
      aria-labelledby={id}
      aria-describedby={`${id}-why`}
      onCancel={event => {
        event.preventDefault()
        stay()
      }}
      className="m-auto w-110 justify-items-center gap-3 rounded-card bg-surface p-6 text-center text-ink shadow-dialog backdrop:bg-[#000a] backdrop:backdrop-blur-md open:grid"
    >
      <h2 id={id} className="text-figure">
        {say.title}
      </h2>
      <p id={`${id}-why`}>{say[loses]}</p>
      <p role="timer" className="figures text-change">
        {formatCountdown(leftMs)}
      </p>
      <Key kind="primary" isLarge className="w-full" onClick={stay}>
        {say.more}
      </Key>
      <Key className="w-full" onClick={isInFoyer() ? leave : () => choose(() => [])}>
        {say.end}
      </Key>
    </dialog>
  )
}

/** Plays a short tone, in case the customer is looking for their card and not watching the screen. */
function chime() {
  const audio = new AudioContext()
  const tone = new OscillatorNode(audio, { frequency: 660 })
  tone.connect(new GainNode(audio, { gain: 0.15 })).connect(audio.destination)
  tone.onended = () => void audio.close()
  tone.start()
  tone.stop(audio.currentTime + 0.25)
}
