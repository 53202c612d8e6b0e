export const helpText = {
  search: 'Search the manual',
  nothing: 'No results. Try fewer words, or browse the contents.',
  back: 'Back',
  contents: 'Contents',
  close: 'Close',
  language: '',
}
