import { Component, type ReactNode } from 'react'
import { isChunkLoadError } from '../../lib/version/chunkLoadError.ts'
import { Notice } from './Notice.tsx'

interface Props {
  readonly name: string
  /** Replaces the default error notice. */
  readonly fallback?: ReactNode
  /** A new value clears the error. */
  readonly resetKey?: string
  readonly children: ReactNode
}

/** Keeps a rendering error from blanking the whole page. */
export class ErrorBoundary extends Component<Props, { readonly error: Error | null }> {
  override state: { readonly error: Error | null } = { error: null }

  static getDerivedStateFromError(error: unknown) {
    return { error: error instanceof Error ? error : new Error(String(error)) }
  }

  override componentDidUpdate(previous: Props) {
    if (this.state.error && previous.resetKey !== this.props.resetKey) {
      this.setState({ error: null })
    }
  }

  override render() {
    const { error } = this.state
    const { name, fallback, children } = this.props
    if (!error) {
      return children
    }
    if (fallback !== undefined) {
      return fallback
    }
    // React caches a failed lazy import, so only a reload can retry it.
    if (isChunkLoadError(error)) {
      return (
        <Notice title={`${name} could not be loaded`} tone="warn">
          <p>Jarvis may have been updated, or the connection was interrupted.</p>
          <button type="button" className="btn" onClick={() => location.reload()}>
            Reload page
          </button>
        </Notice>
      )
    }
    return (
      <Notice title={`${name} failed to render`} tone="bad">
        <p>{error.message}</p>
        <button type="button" className="btn" onClick={() => this.setState({ error: null })}>
          Retry
        </button>
      </Notice>
    )
  }
}
