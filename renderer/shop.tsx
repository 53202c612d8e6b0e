import './features/shop/shop.css'
import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { Shop } from './features/shop/frame/shop'
import { openShop } from './features/shop/state/venue'

const root = document.getElementById('root')
if (!root) throw new Error('shop.html has no #root')

void openShop()
createRoot(root).render(
  <StrictMode>
    <Shop />
  </StrictMode>,
)
