import { CircleArrowUp, Search } from 'lucide-react'
import { Link, useRoute } from 'wouter'
import type { SessionUser } from '#shared/users/session-contract'
import type { Screen } from '../declared/feature'
import { useTerminal } from '../stores/terminal'
import { BrandMark } from '../ui/brand'
import { classes } from '../ui/classes'
import { Kbd } from '../ui/kbd'
import { loadedLater, Nothing } from '../ui/loaded-later'
import { toggleOverlay } from '../ui/overlay'
import { appText, commonText } from '../ui/text'
import { UserName, userLook } from './user-name'

const StatusChip = loadedLater('StatusChip', () => import('./status-chip'), Nothing)

/** Loaded just after the counter, so that the counter does not wait for a menu. */
const UserMenu = loadedLater(
  'UserMenu',
  () => import('./user-menu'),
  ({ user }) => (
    <div className={userLook}>
      <UserName user={user} />
    </div>
  ),
)

/** Shows the venue, the navigation, the cluster's state and the user. Its columns match the counter's. */
export function TopBar({ user, screens }: { user: SessionUser; screens: readonly Screen[] }) {
  const welcome = useTerminal(state => state.welcome)
  // An admin has the most screens, so the product's name makes way for them.
  const isAdmin = user.role === 'admin'
  return (
    <header className="grid h-12 shrink-0 grid-cols-[minmax(0,var(--list-width))_minmax(min-content,1fr)_minmax(20rem,var(--basket-width))] narrow:grid-cols-[auto_minmax(min-content,1fr)_minmax(0,max-content)] items-center border-line border-b bg-surface print:hidden">
      <p className="flex min-w-0 items-center gap-2.5 pl-4">
        <BrandMark />
        <span className={classes('narrow:sr-only text-panel', isAdmin && 'sr-only')}>
          {commonText.product}
        </span>
        <span className="narrow:hidden truncate text-ink-faint">
          {welcome?.venueName ?? commonText.productTail}
        </span>
      </p>
      <div className="flex items-center justify-between gap-3 narrow:gap-1.5 px-3 narrow:px-2">
        <nav aria-label={appText.navigation} className="flex shrink-0 whitespace-nowrap">
          {screens
            .filter(({ isAside }) => !isAside)
            .map(screen => (
              <ScreenLink key={screen.path} screen={screen} />
            ))}
        </nav>
        <SearchButton />
      </div>
      <div className="flex items-center justify-end gap-3 narrow:gap-1.5 pr-4">
        {isAdmin && <NewerVersion />}
        <StatusChip />
        {welcome && (
          <span
            title={appText.terminal}
            className="flex h-8 shrink-0 items-center rounded-control bg-ink px-2.5 font-[650] text-surface tracking-[0.02em]"
          >
            {welcome.terminalId}
          </span>
        )}
        <UserMenu user={user} />
      </div>
    </header>
  )
}

/** Opens the command palette. When space is tight, the label is hidden first and then the shortcut. */
function SearchButton() {
  return (
    <div className="@container flex min-w-8 grow justify-end">
      <button
        type="button"
        aria-keyshortcuts="Control+K"
        title={appText.search}
        onClick={() => toggleOverlay('palette')}
        className="flex h-8 @min-[12rem]:w-60 min-w-8 max-w-full items-center justify-center gap-1.5 rounded-control border border-line-strong @min-[12rem]:px-2.5 px-1.75 text-ink-faint transition-colors hover:bg-hover"
      >
        <Search size={15} aria-hidden className="shrink-0" />
        <span className="@max-[12rem]:sr-only grow truncate text-left text-label">{appText.search}</span>
        <span className="flex @max-[5.75rem]:hidden gap-1">
          <Kbd>Ctrl</Kbd>
          <Kbd>K</Kbd>
        </span>
      </button>
    </div>
  )
}

function ScreenLink({ screen }: { screen: Screen }) {
  const [isHere] = useRoute(`${screen.path}/*?`)
  return (
    <Link
      href={screen.path}
      aria-current={isHere ? 'page' : undefined}
      // After a mouse click, drop the focus so that the next key goes to the screen.
      onClick={event => event.detail > 0 && event.currentTarget.blur()}
      className={classes(
        'flex h-8 items-center rounded-control px-2 narrow:px-1.5 text-label transition-colors',
        isHere ? 'bg-hover text-ink' : 'text-ink-soft hover:bg-hover/60 hover:text-ink',
      )}
    >
      {screen.name}
    </Link>
  )
}

function NewerVersion() {
  const version = useTerminal(state => state.status?.newerVersion)
  if (!version) return null
  const says = appText.newerVersion(version)
  return (
    <Link href="/cluster/tills" title={says} aria-label={says} className="shrink-0 text-accent">
      <CircleArrowUp size={20} aria-hidden />
    </Link>
  )
}
