import { FitAddon } from '@xterm/addon-fit'
import { SearchAddon } from '@xterm/addon-search'
import { WebLinksAddon } from '@xterm/addon-web-links'
import { WebglAddon } from '@xterm/addon-webgl'
import { Terminal } from '@xterm/xterm'
import { resizeTerminal, type TerminalRenderer, startTerminal, sendTerminalInput } from './live.ts'
import { useLayoutStore } from '../appearance/layoutStore.ts'
import { useTerminalPreferences, useTerminalStore } from './store.ts'
import { documentForXterm, withCspSafeStyles, enableCspSafeSpans } from './xtermCsp.ts'
import '@xterm/xterm/css/xterm.css'

const SCROLLBACK = 10_000

export interface TerminalView extends TerminalRenderer {
  /** Shows it there; it is one and the same wherever it is shown. */
  show(place: HTMLElement): void
  focus(): void
  /** What is marked. */
  marked(): string
  paste(text: string): void
  find(words: string, back: boolean): boolean
  dispose(): void
}

const faces = new Map<string, TerminalView>()

// xterm measures its letters once, and they have to be there by then.
await document.fonts.load('13px "JetBrains Mono"').catch(() => {})

/** The colours of the page, where xterm needs them as values. */
function themeOf(place: HTMLElement) {
  const { color, backgroundColor, caretColor, outlineColor } = getComputedStyle(place)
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

/** Ctrl-C copies what is marked and interrupts otherwise; with shift both keys are the clipboard's, as in terminals elsewhere. */
function isOurs(event: KeyboardEvent, xterm: Terminal): boolean {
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
  // The browser copies and pastes then, which xterm hears of.
  return (key === 'c' && xterm.hasSelection()) || (key === 'v' && event.shiftKey)
}

/** Names of what draws where there is no card: there a frame of WebGL holds the page for longer than its own letters do. */
const BY_PROCESSOR = /swiftshader|llvmpipe|softpipe|software|basic render/i

function hasCard(): boolean {
  const context = document.createElement('canvas').getContext('webgl2')
  const names = context?.getExtension('WEBGL_debug_renderer_info')
  const name = names ? String(context?.getParameter(names.UNMASKED_RENDERER_WEBGL)) : ''
  context?.getExtension('WEBGL_lose_context')?.loseContext()
  return context !== null && !BY_PROCESSOR.test(name)
}

/** Drawn by the graphics card where there is one; xterm does it by itself otherwise. */
function paintByCard(xterm: Terminal): void {
  if (!hasCard()) {
    enableCspSafeSpans()
    return
  }
  try {
    const graphics = new WebglAddon()
    graphics.onContextLoss(() => graphics.dispose())
    xterm.loadAddon(graphics)
  } catch {
    // It is drawn all the same.
  }
}

function make(key: string, title: string): TerminalView {
  const look = useTerminalPreferences.getState()
  const host = document.createElement('div')
  host.className = 'terminal-host'
  // One from before a reload is out of sight perhaps, and must not make what runs in it narrower.
  const [cols, rows] = useTerminalStore.getState().all.find((each) => each.key === key)?.size ?? [80, 24]
  const xterm = new Terminal({
    cols,
    rows,
    allowProposedApi: true,
    documentOverride: documentForXterm,
    cursorBlink: false,
    fontFamily: '"JetBrains Mono", ui-monospace, "DejaVu Sans Mono", monospace',
    fontSize: look.size,
    minimumContrastRatio: 4.5,
    screenReaderMode: look.spoken,
    scrollback: SCROLLBACK,
  })
  const [fit, search] = [new FitAddon(), new SearchAddon()]
  xterm.loadAddon(fit)
  xterm.loadAddon(search)
  xterm.loadAddon(new WebLinksAddon((_, address) => window.open(address, '_blank', 'noopener,noreferrer')))
  xterm.attachCustomKeyEventHandler((event) => !isOurs(event, xterm))
  xterm.onData((text) => sendTerminalInput(key, text))
  xterm.onBinary((text) =>
    sendTerminalInput(
      key,
      Uint8Array.from(text, (letter) => letter.charCodeAt(0)),
    ),
  )
  xterm.onResize(() => resizeTerminal(key))
  // What was copied is marked no more, so that the next Ctrl-C interrupts.
  host.addEventListener('copy', () => xterm.clearSelection())
  const refit = () => {
    if (host.clientWidth > 0 && host.clientHeight > 0) {
      fit.fit()
    }
  }
  const sized = new ResizeObserver(refit)
  // Once the page itself has changed.
  const themed = useLayoutStore.subscribe(() =>
    queueMicrotask(() => {
      if (host.isConnected) {
        xterm.options.theme = themeOf(host)
      }
    }),
  )
  const looked = useTerminalPreferences.subscribe(({ size, spoken }) => {
    xterm.options.fontSize = size
    xterm.options.screenReaderMode = spoken
    refit()
  })
  const face: TerminalView = {
    get columns() {
      return xterm.cols
    },
    get rows() {
      return xterm.rows
    },
    write: (bytes, drawn) => xterm.write(bytes, drawn),
    reset: () => xterm.reset(),
    show: (place) => {
      place.append(host)
      if (!xterm.element) {
        xterm.options.theme = themeOf(host)
        withCspSafeStyles(() => xterm.open(host))
        xterm.textarea?.setAttribute('aria-label', `Terminal on ${title}. Shift F6 leaves it.`)
        paintByCard(xterm)
        sized.observe(host)
      }
      refit()
      startTerminal(key, face)
    },
    focus: () => xterm.focus(),
    marked: () => xterm.getSelection(),
    paste: (text) => xterm.paste(text),
    find: (words, back) => (back ? search.findPrevious(words) : search.findNext(words)),
    dispose: () => {
      sized.disconnect()
      themed()
      looked()
      xterm.dispose()
      host.remove()
    },
  }
  return face
}

/** What draws a terminal, made when it is first looked at and kept until it is closed. */
export function getTerminalView(key: string, title: string): TerminalView {
  const face = faces.get(key) ?? make(key, title)
  faces.set(key, face)
  return face
}

useTerminalStore.subscribe(({ all }) => {
  for (const [key, face] of faces) {
    if (all.some((each) => each.key === key)) {
      continue
    }
    faces.delete(key)
    face.dispose()
  }
})
