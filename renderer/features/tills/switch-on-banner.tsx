import { useState } from 'react'
import { useTerminal } from '../../stores/terminal'
import { terminal } from '../../transport'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { failureSentence } from '../../ui/text/failures'
import { tillsText } from '../../ui/text/later'
import { useAction } from '../../ui/use-action'

const text = tillsText.switchOn

/** After an update, asks an admin once whether to upgrade the data format version. */
export function SwitchOnBanner() {
  const version = useTerminal(({ welcome }) => welcome?.version)
  const storageName = `ticketcd.asked-to-switch-on.${version}`
  const [isAnswered, setAnswered] = useState(localStorage.getItem(storageName) !== null)
  const { state, busy, run } = useAction(async () => void (await terminal.settings.raiseFormatVersion({})))
  const later = () => {
    localStorage.setItem(storageName, '')
    setAnswered(true)
  }
  if (isAnswered) return null
  const failure = state.status === 'failed' ? failureSentence(state.failure) : undefined
  return (
    <Banner
      tone="warn"
      title={text.title}
      actions={
        <>
          <Button onClick={later}>{text.later}</Button>
          <Button kind="primary" busy={busy} onClick={() => void run()}>
            {text.now}
          </Button>
        </>
      }
    >
      {failure ? `${failure.what} ${failure.next}` : text.why}
    </Banner>
  )
}
