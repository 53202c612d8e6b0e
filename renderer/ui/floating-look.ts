/** The style of panels that float above the page. */
export const floatingLook =
  'rounded-card border border-line bg-surface shadow-floating outline-none animate-rise'
