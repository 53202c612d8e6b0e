/** The Latin letter on a key that types Greek or Cyrillic; for any other key, the character that it types. */
export function latinKey({ key, code }: Pick<KeyboardEvent, 'key' | 'code'>): string {
  const isOther = /^\p{L}$/u.test(key) && !/^\p{Script=Latin}$/u.test(key)
  return (isOther && /^Key([A-Z])$/.exec(code)?.[1]) || key
}
