import './theme/index.css'
import './components/components.css'
import './app/app.css'
import { initSession } from './features/auth/session.ts'
import { watchForNewVersion } from './lib/versionLive.ts'
import { initTheme } from './features/appearance/theme.ts'

initTheme()
watchForNewVersion()
// The session is asked for while the screen is still on its way.
void initSession()
import('./app/mount.tsx').catch(() => {
  const words = document.querySelector('#root [role="status"]')
  if (words) {
    words.textContent = 'The page did not come whole. Load it again.'
  }
})
