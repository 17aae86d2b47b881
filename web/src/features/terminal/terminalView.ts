import { FitAddon } from '@xterm/addon-fit'
import { SearchAddon } from '@xterm/addon-search'
import { WebLinksAddon } from '@xterm/addon-web-links'
import { WebglAddon } from '@xterm/addon-webgl'
import { Terminal } from '@xterm/xterm'
import { useLayoutStore } from '../appearance/layoutStore.ts'
import { resizeTerminal, sendTerminalInput, startTerminal, type TerminalRenderer } from './live.ts'
import { useTerminalPreferences, useTerminalStore } from './store.ts'
import { documentForXterm, enableCspSafeSpans, withCspSafeStyles } from './xtermCsp.ts'
import '@xterm/xterm/css/xterm.css'

const SCROLLBACK_LINES = 10_000

export interface TerminalEmulator extends TerminalRenderer {
  /** Moves the terminal into `container`, keeping its content. */
  show(container: HTMLElement): void
  focus(): void
  getSelection(): string
  paste(text: string): void
  find(text: string, backward: boolean): boolean
  dispose(): void
}

const views = new Map<string, TerminalEmulator>()

// xterm measures the font only once, so the font must be loaded first.
await document.fonts.load('13px "JetBrains Mono"').catch(() => {})

/** xterm needs the theme colors as values. */
function readTheme(container: HTMLElement) {
  const { color, backgroundColor, caretColor, outlineColor } = getComputedStyle(container)
  return {
    foreground: color,
    background: backgroundColor,
    cursor: caretColor,
    cursorAccent: backgroundColor,
    selectionBackground: caretColor,
    selectionForeground: backgroundColor,
    scrollbarSliderBackground: outlineColor,
  }
}

/** Ctrl+C copies a selection and otherwise interrupts. Ctrl+Shift+V pastes. Shift+F6 leaves the terminal. */
function isBrowserShortcut(event: KeyboardEvent, xterm: Terminal): boolean {
  if (event.type !== 'keydown') {
    return false
  }
  const key = event.key.toLowerCase()
  if (event.shiftKey && event.key === 'F6') {
    event.preventDefault()
    document.querySelector<HTMLElement>('.dock-name[aria-current="true"]')?.focus()
    return true
  }
  if (!event.ctrlKey || event.altKey) {
    return false
  }
  // The browser then fires the copy or paste event, which xterm handles.
  return (key === 'c' && xterm.hasSelection()) || (key === 'v' && event.shiftKey)
}

/** With these renderers, WebGL blocks the page for longer than the DOM renderer. */
const SOFTWARE_RENDERER = /swiftshader|llvmpipe|softpipe|software|basic render/i

function hasGpu(): boolean {
  const context = document.createElement('canvas').getContext('webgl2')
  const debugInfo = context?.getExtension('WEBGL_debug_renderer_info')
  const name = debugInfo ? String(context?.getParameter(debugInfo.UNMASKED_RENDERER_WEBGL)) : ''
  context?.getExtension('WEBGL_lose_context')?.loseContext()
  return context !== null && !SOFTWARE_RENDERER.test(name)
}

/** Uses WebGL if there is a GPU, and the DOM renderer otherwise. */
function enableWebgl(xterm: Terminal): void {
  if (!hasGpu()) {
    enableCspSafeSpans()
    return
  }
  try {
    const webgl = new WebglAddon()
    webgl.onContextLoss(() => webgl.dispose())
    xterm.loadAddon(webgl)
  } catch {
    // xterm falls back to the DOM renderer.
  }
}

function createView(key: string, title: string): TerminalEmulator {
  const preferences = useTerminalPreferences.getState()
  const host = document.createElement('div')
  host.className = 'terminal-host'
  // A resumed terminal may be hidden, and must keep its size.
  const [cols, rows] = useTerminalStore.getState().all.find((tab) => tab.key === key)?.size ?? [80, 24]
  const xterm = new Terminal({
    cols,
    rows,
    allowProposedApi: true,
    documentOverride: documentForXterm,
    cursorBlink: false,
    fontFamily: '"JetBrains Mono", ui-monospace, "DejaVu Sans Mono", monospace',
    fontSize: preferences.size,
    minimumContrastRatio: 4.5,
    screenReaderMode: preferences.spoken,
    scrollback: SCROLLBACK_LINES,
  })
  const [fit, search] = [new FitAddon(), new SearchAddon()]
  xterm.loadAddon(fit)
  xterm.loadAddon(search)
  xterm.loadAddon(new WebLinksAddon((_, url) => window.open(url, '_blank', 'noopener,noreferrer')))
  xterm.attachCustomKeyEventHandler((event) => !isBrowserShortcut(event, xterm))
  xterm.onData((text) => sendTerminalInput(key, text))
  xterm.onBinary((text) =>
    sendTerminalInput(
      key,
      Uint8Array.from(text, (character) => character.charCodeAt(0)),
    ),
  )
  xterm.onResize(() => resizeTerminal(key))
  // Clear the selection, so that the next Ctrl+C interrupts.
  host.addEventListener('copy', () => xterm.clearSelection())
  const refit = () => {
    if (host.clientWidth > 0 && host.clientHeight > 0) {
      fit.fit()
    }
  }
  const resizeObserver = new ResizeObserver(refit)
  // Wait until the page has applied the theme.
  const unsubscribeTheme = useLayoutStore.subscribe(() =>
    queueMicrotask(() => {
      if (host.isConnected) {
        xterm.options.theme = readTheme(host)
      }
    }),
  )
  const unsubscribePreferences = useTerminalPreferences.subscribe(({ size, spoken }) => {
    xterm.options.fontSize = size
    xterm.options.screenReaderMode = spoken
    refit()
  })
  const view: TerminalEmulator = {
    get columns() {
      return xterm.cols
    },
    get rows() {
      return xterm.rows
    },
    write: (bytes, onRendered) => xterm.write(bytes, onRendered),
    reset: () => xterm.reset(),
    show: (container) => {
      container.append(host)
      if (!xterm.element) {
        xterm.options.theme = readTheme(host)
        withCspSafeStyles(() => xterm.open(host))
        xterm.textarea?.setAttribute('aria-label', `Terminal on ${title}. Press Shift+F6 to leave.`)
        enableWebgl(xterm)
        resizeObserver.observe(host)
      }
      refit()
      startTerminal(key, view)
    },
    focus: () => xterm.focus(),
    getSelection: () => xterm.getSelection(),
    paste: (text) => xterm.paste(text),
    find: (text, backward) => (backward ? search.findPrevious(text) : search.findNext(text)),
    dispose: () => {
      resizeObserver.disconnect()
      unsubscribeTheme()
      unsubscribePreferences()
      xterm.dispose()
      host.remove()
    },
  }
  return view
}

/** Returns a terminal's view, which is created on first use and kept until the terminal is removed. */
export function getTerminalView(key: string, title: string): TerminalEmulator {
  const view = views.get(key) ?? createView(key, title)
  views.set(key, view)
  return view
}

useTerminalStore.subscribe(({ all }) => {
  for (const [key, view] of views) {
    if (all.some((tab) => tab.key === key)) {
      continue
    }
    views.delete(key)
    view.dispose()
  }
})
