export const helpText = {
  search: 'Search the manual',
  nothing: 'No page has these words. Try fewer, or open Contents.',
  back: 'Back',
  contents: 'Contents',
  close: 'Close',
  language: '',
}
