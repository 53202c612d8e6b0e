/**
 * Numbers the parts of a state, so that two parts get the same number if and only if they are equal. Each part is
 * serialised only once. `write` is free to ignore the order of unordered data.
 */
export function createNumbering() {
  const numbers = new Map<string, number>()
  const known = new WeakMap<object, number>()
  const numberOf = (text: string) => {
    const number = numbers.get(text) ?? numbers.size
    numbers.set(text, number)
    return number
  }
  return <T extends object>(value: T | undefined, write: (value: T) => string = JSON.stringify): number => {
    if (!value) return -1
    const number = known.get(value) ?? numberOf(write(value))
    known.set(value, number)
    return number
  }
}
