/** The `tel:` link for the first number in a text such as `+44 (0)20 7946 0000 ext. 2`. */
export function phoneLink(text = ''): string {
  const [number = ''] = text.replace('(0)', '').match(/\+?\(?\d[\d\s()./\p{Pd}]*/u) ?? []
  return `tel:${number.replace(/[^\d+]/g, '')}`
}
