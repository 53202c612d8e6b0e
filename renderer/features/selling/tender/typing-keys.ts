import { useDesk } from '../desk'
import { typedNext } from './cash'

/** The keys that type the cash received, for a panel that stands where the counter's own keys are off. */
export function typingKeys(currency: string): Record<string, () => void> {
  const typing = [...'0123456789.,'].map(key => [
    key,
    () => useDesk.setState(({ typed }) => ({ typed: typedNext(typed, key, currency) })),
  ])
  const erase = () => useDesk.setState(({ typed }) => ({ typed: typed.slice(0, -1) }))
  return { ...Object.fromEntries(typing), Backspace: erase }
}
