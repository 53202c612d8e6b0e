import { useEffect } from 'react'
import type { RemovableDrive } from '#shared/backups/stick'
import { terminal } from '../../transport'
import { bytes } from '../../ui/text'
import { backupsText } from '../../ui/text/later'
import { useRead } from '../../ui/use-latest'

const text = backupsText.stick.drives
const lookEveryMs = 2_000

type DriveListing = RemovableDrive[] | 'unknown'

/** The till's removable drives, updated as they are plugged in and removed. Undefined until the till responds. */
export function useDrives(): DriveListing | undefined {
  const { answer, state, run } = useRead(() => terminal.backups.drives())
  useEffect(() => {
    const timer = setInterval(run, lookEveryMs)
    return () => clearInterval(timer)
  }, [run])
  return state.status === 'failed' ? 'unknown' : answer?.drives
}

export function DriveList(props: { drives: DriveListing; chosen: string; onChoose(path: string): void }) {
  const { drives, chosen, onChoose } = props
  if (drives === 'unknown' || drives.length === 0)
    return <p className="text-ink-soft">{drives === 'unknown' ? text.unknown : text.none}</p>
  return (
    <div role="radiogroup" aria-label={text.title} className="grid gap-1">
      {drives.map(({ path, label, freeBytes }) => (
        <label
          key={path}
          className="flex items-center gap-2.5 rounded-control border border-line px-2.5 py-1.5 hover:bg-hover has-checked:border-accent-fill"
        >
          <input
            type="radio"
            name="drive"
            checked={path === chosen}
            onChange={() => onChoose(path)}
            className="size-4 shrink-0 accent-accent-fill"
          />
          <span className="grid min-w-0 flex-1 wrap-anywhere">
            <span className="text-label">{label || text.unnamed}</span>
            <span className="text-ink-soft text-meta">{path}</span>
          </span>
          {freeBytes !== undefined && (
            <span className="figures text-ink-soft text-meta">{text.free(bytes(freeBytes))}</span>
          )}
        </label>
      ))}
    </div>
  )
}
