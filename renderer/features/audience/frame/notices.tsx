import { X } from 'lucide-react'
import { useConnection } from '../../../transport'
import { Key } from '../parts/controls'
import { TroubleWords } from '../parts/trouble-words'
import { tell, useVisit } from '../state/visit'
import { outOfOrder } from '../troubles'
import { text } from '../words'

const stripLook =
  'flex items-center gap-3 border-warn-line border-b bg-warn-soft px-3 py-2 font-normal sm:px-5 sm:text-tender sm:font-normal'

/** The single notice above the screen, which reports that the till is unreachable or explains why the last touch failed. */
export function Notices() {
  const isCutOff = useConnection(state => state.status !== 'connected')
  const notice = useVisit(state => state.notice)
  return (
    <div role="alert">
      {isCutOff && (
        <div className={`${stripLook} animate-appear [animation-delay:1s]`}>
          <TroubleWords trouble={outOfOrder('notConnected')} />
        </div>
      )}
      {!isCutOff && notice && (
        <div className={stripLook}>
          <TroubleWords trouble={notice()} />
          <Key kind="quiet" icon={X} aria-label={text.close} onClick={() => tell(undefined)} />
        </div>
      )}
    </div>
  )
}
