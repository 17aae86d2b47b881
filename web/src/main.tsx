import './app/startup.ts'

import('./app/mount.tsx').catch(() => {
  const status = document.querySelector('#root [role="status"]')
  if (status) {
    status.textContent = 'Cannot load the dashboard. Reload the page.'
  }
})
