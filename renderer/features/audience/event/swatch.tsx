import { classes } from '../../../ui/classes'

const zoneFills = [
  'bg-zone-a',
  'bg-zone-b',
  'bg-zone-c',
  'bg-zone-d',
  'bg-zone-e',
  'bg-zone-f',
  'bg-zone-g',
  'bg-zone-h',
]

export const Swatch = ({ look }: { look: string | number }) => (
  <span
    className={classes(
      'inline-block size-3.5 shrink-0 rounded-key border border-line-control',
      typeof look === 'number' ? zoneFills[look] : look,
    )}
  />
)
