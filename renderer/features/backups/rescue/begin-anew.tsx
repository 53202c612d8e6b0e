import { useState } from 'react'
import { terminal } from '../../../transport'
import { Button } from '../../../ui/button'
import { rescueText } from '../../../ui/text/later'
import { WayOut } from './way-out'

const text = rescueText.anew

const beginAnew = async () => void (await terminal.rescue.beginAnew())

/** The last resort, hidden until the user asks for it. */
export function BeginAnew() {
  const [isOpen, setIsOpen] = useState(false)
  if (isOpen) return <WayOut text={text} kind="danger" onGo={beginAnew} />
  return (
    <Button kind="quiet" className="justify-self-start" onClick={() => setIsOpen(true)}>
      {text.open}
    </Button>
  )
}
