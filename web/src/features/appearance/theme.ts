import { createStore } from '../../lib/createStore.ts'
import { type Layout, useLayoutStore } from './layoutStore.ts'

const lightQuery = matchMedia('(prefers-color-scheme: light)')

const useSystemSchemeStore = createStore<{ readonly light: boolean }>('systemScheme', () => ({
  light: lightQuery.matches,
}))

lightQuery.addEventListener('change', () => useSystemSchemeStore.setState({ light: lightQuery.matches }))

const resolveScheme = (scheme: Layout['scheme'], prefersLight: boolean): 'dark' | 'light' => {
  if (scheme === 'auto') {
    return prefersLight ? 'light' : 'dark'
  }
  return scheme
}

/** Changes whenever the theme’s colors change, so that canvases can redraw. */
export function useThemeKey(): string {
  const prefersLight = useSystemSchemeStore((state) => state.light)
  return useLayoutStore(
    ({ mode, accent, scheme }) => `${mode} ${accent} ${resolveScheme(scheme, prefersLight)}`,
  )
}

/** Keeps the theme attributes of <html> in sync with the settings. public/look.js sets them before this runs. */
export function initTheme(): void {
  const apply = () => {
    const { mode, accent, scheme, density } = useLayoutStore.getState()
    const resolvedScheme = resolveScheme(scheme, useSystemSchemeStore.getState().light)
    Object.assign(document.documentElement.dataset, { mode, accent, density, scheme: resolvedScheme })
    const background = getComputedStyle(document.documentElement).getPropertyValue('--background').trim()
    document.querySelector('meta[name="theme-color"]')?.setAttribute('content', background)
  }
  apply()
  useLayoutStore.subscribe(apply)
  useSystemSchemeStore.subscribe(apply)
}
