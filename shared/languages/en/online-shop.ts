export const onlineShopText = {
  open: 'Open the online shop',
  openYourself: (url: string) => `No browser opened. The shop is at ${url}`,
}
