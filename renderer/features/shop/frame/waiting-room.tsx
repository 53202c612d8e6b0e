import { Hourglass } from 'lucide-react'
import { useEffect, useId, useRef } from 'react'
import { Button, cardLook } from '../parts/controls'
import { useVisit } from '../state/visit'
import { text, words } from '../words'

/** Covers the page while the customer waits for their turn. The page stays behind it, so their choice is kept. */
export function WaitingRoom() {
  const waiting = useVisit(state => state.waiting)
  const isWaiting = waiting !== undefined
  const dialog = useRef<HTMLDialogElement>(null)
  const id = useId()
  useEffect(() => (isWaiting ? dialog.current?.showModal() : dialog.current?.close()), [isWaiting])
  const say = text.waiting
  return (
    <dialog
      ref={dialog}
      aria-labelledby={id}
      onClose={waiting?.leave}
      className={`${cardLook} m-auto w-96 p-6 text-center text-ink backdrop:bg-veil`}
    >
      {waiting && (
        <div className="grid justify-items-center gap-4">
          <Hourglass aria-hidden className="size-8 text-accent motion-safe:animate-pulse" />
          {/* It takes the focus in place of the button, so that a second press of Enter does not leave the queue. */}
          <h2 id={id} tabIndex={-1} className="text-figure outline-none!">
            {say.title}
          </h2>
          <p role="status">
            {say.position}{' '}
            <strong className="figures block text-accent text-change">
              {words.format.count(waiting.position)}
            </strong>
          </p>
          <p className="text-ink-soft">{say.why}</p>
          <Button onClick={waiting.leave}>{say.leave}</Button>
        </div>
      )}
    </dialog>
  )
}
