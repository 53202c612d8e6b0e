/**
 * Gives each part of a state a number: equal parts have equal numbers, different ones different. A part is written out
 * once and then goes by its number; `write` may leave out the order of what has none.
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
