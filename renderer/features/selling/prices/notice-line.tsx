import { CircleAlert, X } from 'lucide-react'
import { notify } from '../../../sale/page-till'
import type { Notice } from '../../../sale/rules/notices'
import { Button, IconButton } from '../../../ui/button'
import { classes } from '../../../ui/classes'
import { counterText } from '../../../ui/text'
import { useIsEnterTaken } from '../../../ui/use-own-keys'
import { remedy } from '../acts'
import { openWaitingList } from '../event/waiting-list'
import { otherOfferKeys } from '../keys/key-table'
import { keyOf } from '../keys/keys'
import { HouseSeatsLeft } from './house-seats-left'

const looks = {
  warn: { box: 'border-warn-line bg-warn-soft', words: 'text-warn' },
  danger: { box: 'border-danger-line bg-danger-soft', words: 'text-danger' },
}

/** Shows a problem and the possible next steps in place of the key line. The buttons move below the text if they need to. */
export function NoticeLine({
  notice: { tone, what, next, remedy: offered, others = [], isSoldOut },
}: {
  notice: Notice
}) {
  const { box, words } = looks[tone]
  const isTaken = useIsEnterTaken()
  return (
    <div
      role="alert"
      aria-label={counterText.notice}
      className={classes('flex min-h-9 shrink-0 items-center gap-2 border-t px-3 text-meta', box)}
    >
      <CircleAlert size={16} aria-hidden className={classes('shrink-0', words)} />
      <div className="flex min-w-0 grow flex-wrap items-center gap-x-2">
        <p className="line-clamp-4 min-w-0 grow basis-44 py-px text-ink" title={`${what} ${next}`}>
          <strong className={classes('font-semibold', words)}>{what}</strong> {next}
        </p>
        <div className="flex flex-wrap items-center gap-x-2 gap-y-1 py-0.75 empty:hidden">
          {isSoldOut && (
            <>
              <HouseSeatsLeft />
              <Button size="small" keys={keyOf('waiting')} onClick={openWaitingList}>
                {counterText.commands.waiting}
              </Button>
            </>
          )}
          {offered && (
            <Button
              size="small"
              kind={isTaken ? 'plain' : 'primary'}
              keys={isTaken ? undefined : counterText.keys.enter}
              onClick={() => remedy(offered)}
            >
              {offered.label}
            </Button>
          )}
          {others.map((other, at) => (
            <Button key={other.label} size="small" keys={otherOfferKeys[at]} onClick={() => remedy(other)}>
              {other.label}
            </Button>
          ))}
        </div>
      </div>
      <IconButton label={counterText.dismiss} size="small" onClick={() => notify(undefined)}>
        <X size={16} aria-hidden />
      </IconButton>
    </div>
  )
}
