import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { App } from './App.tsx'
import { preventDoubleSubmits } from './preventDoubleSubmits.ts'
import { createAppRouter } from './routing/router.tsx'

const root = document.getElementById('root')
if (root) {
  preventDoubleSubmits()
  const router = createAppRouter()
  // The splash screen of index.html stays until the router has matched the URL.
  void router.load().finally(() =>
    createRoot(root).render(
      <StrictMode>
        <App router={router} />
      </StrictMode>,
    ),
  )
}
