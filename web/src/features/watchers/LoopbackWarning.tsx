import { Notice } from '../../components/status/Notice.tsx'

const LOOPBACK_HOST = /^(?:.+\.)?localhost\.?$|^127\.\d+\.\d+\.\d+$|^\[::1?\]$|^0\.0\.0\.0$/

function getHost(address: string): string {
  try {
    return new URL(address.trim()).hostname
  } catch {
    return ''
  }
}

/** Renders nothing for an address that another computer can use. */
export function LoopbackWarning({ address }: { readonly address: string }) {
  const host = getHost(address)
  return (
    LOOPBACK_HOST.test(host) && (
      <Notice title={`Another computer cannot reach ${host}`} tone="warn" banner>
        <p>Pair the watcher with the network address of Jarvis instead.</p>
      </Notice>
    )
  )
}
