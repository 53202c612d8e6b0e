import { count } from './common'

/** A figure and its unit stay on one line. */
const unit = (figure: string | number, name: string): string => `${figure}\u00a0${name}`

/** `4 ms`, `0.4 ms`, `1.8 s`, `12 min`, `3 h`: two digits are enough to judge a duration. */
export function duration(ms: number): string {
  if (ms < 1_000) return unit(count(Number(ms.toFixed(ms < 10 ? 1 : 0))), 'ms')
  if (ms < 60_000) return unit(count(Number((ms / 1_000).toFixed(ms < 10_000 ? 1 : 0))), 's')
  if (ms < 120 * 60_000) return unit(Math.round(ms / 60_000), 'min')
  if (ms < 48 * 3_600_000) return unit(Math.round(ms / 3_600_000), 'h')
  return unit(count(Math.round(ms / 86_400_000)), 'days')
}

const steps = ['B', 'KB', 'MB', 'GB', 'TB']

/** `212 MB`, in powers of 1,000, as disks are sold. */
export function bytes(value: number): string {
  const step = value < 1 ? 0 : Math.min(steps.length - 1, Math.floor(Math.log10(value) / 3))
  const figure = value / 1_000 ** step
  return unit(count(Number(figure.toFixed(figure < 10 && step > 0 ? 1 : 0))), steps[step] ?? '')
}
