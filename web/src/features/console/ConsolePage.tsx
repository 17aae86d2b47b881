import { ClipboardPaste, Keyboard, RefreshCw } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Badge, type BadgeTone } from '../../components/status/Badge.tsx'
import { useDocumentTitle } from '../../hooks/useDocumentTitle.ts'
import { onNextFrame } from '../../lib/async/onNextFrame.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { useHasRole } from '../auth/store.ts'
import { ConsoleNotice } from './ConsoleNotice.tsx'
import { FullScreenButton } from './FullScreenButton.tsx'
import { PasteDialog } from './PasteDialog.tsx'
import { type ConsoleState, useConsole } from './useConsole.ts'
import { useReleaseShortcut } from './useReleaseShortcut.ts'
import './console.css'

const STATUS_BADGES: Readonly<Record<ConsoleState['status'], { label: string; tone: BadgeTone }>> = {
  connecting: { label: 'Connecting…', tone: 'neutral' },
  connected: { label: 'Connected', tone: 'ok' },
  reconnecting: { label: 'Reconnecting…', tone: 'warn' },
  closed: { label: 'Disconnected', tone: 'bad' },
}

export default function ConsolePage({ cluster, params }: PageProps) {
  const isOperator = useHasRole('operator')
  const vmid = params.vmid ?? ''
  if (!isOperator) {
    return <Unavailable reason="Opening a console needs the operator role." />
  }
  if (!/^\d{1,9}$/.test(vmid)) {
    return <Unavailable reason={`"${vmid}" is not a guest ID.`} />
  }
  return <GuestConsole key={`${cluster}/${vmid}`} cluster={cluster} vmid={vmid} />
}

function Unavailable({ reason }: { readonly reason: string }) {
  useDocumentTitle('Console')
  return (
    <main className="console">
      <div className="console-toolbar">
        <h1>Console</h1>
      </div>
      <div className="console-body">
        <p className="console-notice" role="alert">
          {reason}
        </p>
      </div>
    </main>
  )
}

function GuestConsole({ cluster, vmid }: { readonly cluster: string; readonly vmid: string }) {
  const [container, setContainer] = useState<HTMLElement | null>(null)
  const { state, title, reconnect } = useConsole(container, cluster, vmid)
  const [isScaled, setIsScaled] = useState(true)
  const [isPasting, setIsPasting] = useState(false)
  const heading = useRef<HTMLHeadingElement>(null)
  const releaseHandlers = useReleaseShortcut(() => heading.current?.focus())
  const viewer = state.status === 'connected' ? state.viewer : null
  const name = title ?? `Guest ${vmid}`
  const badge = STATUS_BADGES[state.status]
  useDocumentTitle(name, 'Console')

  useEffect(() => {
    if (viewer) {
      viewer.scaleViewport = isScaled
    }
  }, [viewer, isScaled])

  useEffect(() => {
    if (!viewer) {
      setIsPasting(false)
    }
    if (!viewer || isPasting) {
      return undefined
    }
    // Waits for a closing dialog to return the focus to its button.
    return onNextFrame(() => viewer.focus())
  }, [viewer, isPasting])

  const sendCtrlAltDel = () => {
    viewer?.sendCtrlAltDel()
    viewer?.focus()
  }

  return (
    <main className="console">
      <div className="console-toolbar">
        <h1 ref={heading} tabIndex={-1}>
          {name}
        </h1>
        <span role="status">
          <Badge tone={badge.tone}>{badge.label}</Badge>
        </span>
        <div className="console-controls">
          <button type="button" className="btn" disabled={!viewer} onClick={() => setIsPasting(true)}>
            <ClipboardPaste size={14} aria-hidden="true" />
            Paste text
          </button>
          <button type="button" className="btn" disabled={!viewer} onClick={sendCtrlAltDel}>
            <Keyboard size={14} aria-hidden="true" />
            Send Ctrl-Alt-Del
          </button>
          <Checkbox label="Scale to fit" checked={isScaled} onChange={setIsScaled} />
          <FullScreenButton onToggled={() => viewer?.focus()} />
          {viewer && (
            <button type="button" className="btn" onClick={reconnect}>
              <RefreshCw size={14} aria-hidden="true" />
              Reconnect
            </button>
          )}
        </div>
      </div>
      <div className="console-body">
        <div
          ref={setContainer}
          className="console-screen"
          role="application"
          aria-label={`Screen of ${name}`}
          aria-describedby="console-hint"
          {...releaseHandlers}
        />
        <ConsoleNotice state={state} onReconnect={reconnect} />
      </div>
      <p id="console-hint" className="console-hint">
        Press Ctrl+Alt+Shift to release the keyboard. Closing this window does not log you out of the guest.
      </p>
      {viewer && isPasting && <PasteDialog viewer={viewer} onClose={() => setIsPasting(false)} />}
    </main>
  )
}
