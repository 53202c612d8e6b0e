import { KeyedButton } from '../../../ui/keyed-button'
import { dotted, seatWords, text } from '../words'
import type { LastPassage } from './use-door'

/** Names the last people scanned, so that the usher can see whose scan would be undone. */
export function LastPassageBar({ last, onTakeBack }: { last: LastPassage; onTakeBack(): void }) {
  const { way, verdicts, back } = last
  const { name, seat } = verdicts[0] ?? {}
  const who = dotted(name, verdicts.length > 1 ? text.last.people(verdicts.length) : seat && seatWords(seat))
  return (
    <div className="flex h-16 shrink-0 items-center gap-3 border-line border-t bg-surface px-3">
      <p aria-live={back ? 'polite' : 'off'} className="line-clamp-2 min-w-0 grow">
        <strong className={back && 'text-warn'}>{text.last[back ?? way]}</strong>{' '}
        {who || text.evening.unknown}
      </p>
      {(back === undefined || back === 'unanswered') && (
        <KeyedButton keys="F6" size="touch" className="shrink-0" onPress={onTakeBack}>
          {text.last.takeBack}
        </KeyedButton>
      )}
    </div>
  )
}
