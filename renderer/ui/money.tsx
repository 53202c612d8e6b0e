import { formatMoney } from './text'

/** An amount, never broken over two lines. */
export function Money({ minor, currency }: { minor: number; currency: string }) {
  return <span className="figures whitespace-nowrap">{formatMoney(minor, currency)}</span>
}
