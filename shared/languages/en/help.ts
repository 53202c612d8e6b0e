export const helpText = {
  search: 'Search the manual',
  nothing: 'No page has these words. Try fewer, or open Contents.',
  contents: 'Contents',
  close: 'Close',
  language: '',
}
