/** Where a seat is, in words. */
export const placeText = {
  row: (section: string, row: string) => `${section}, row ${row}`,
  seat: (section: string, row: string, label: string) => `${section}, row ${row}, seat ${label}`,
}

/** The strings that all seat maps share. */
export const zoomText = {
  in: 'Zoom in',
  out: 'Zoom out',
  wholeHouse: 'Whole house',
}
