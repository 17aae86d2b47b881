// Applies the saved theme before the first paint. The app validates these values when it starts.
try {
  const { scheme, mode, accent, density } = JSON.parse(localStorage.getItem('jarvis-layout')).state
  const light = scheme === 'light' || (scheme === 'auto' && matchMedia('(prefers-color-scheme: light)').matches)
  Object.assign(document.documentElement.dataset, { scheme: light ? 'light' : 'dark', mode, accent, density })
} catch {
  // No settings are saved.
}

// Preloads the chunks that every visit needs. The build lists them in `data-preload`.
for (const href of document.currentScript.dataset.preload?.split(' ') ?? [])
  document.head.append(
    Object.assign(document.createElement('link'), { rel: 'modulepreload', crossOrigin: '', fetchPriority: 'low', href }),
  )
