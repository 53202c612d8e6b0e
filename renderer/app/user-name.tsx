import { ChevronDown } from 'lucide-react'
import type { SessionUser } from '#shared/users/session-contract'
import { commonText } from '../ui/text'

/** The style of the button that shows the signed-in user. */
export const userLook =
  '-mr-2 flex min-w-8 shrink-10000 items-center gap-2 rounded-control px-2 py-1 text-left outline-offset-0 transition-colors hover:bg-hover'

export function UserName({ user }: { user: SessionUser }) {
  return (
    <>
      <span className="grid min-w-0 max-w-36 text-meta">
        <span className="truncate font-semibold">{user.name}</span>
        <span className="truncate text-ink-faint">
          {user.presenter ? commonText.organiser : commonText.roles[user.role]}
        </span>
      </span>
      <ChevronDown size={14} aria-hidden className="shrink-0 text-ink-faint" />
    </>
  )
}
