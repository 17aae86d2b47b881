import { lazy, Suspense } from 'react'
import type { AppItem } from '../../contract/rest.gen.ts'

interface Props {
  readonly app: Pick<AppItem, 'icon' | 'title'>
}

const Letter = ({ app }: Props) => /[\p{L}\p{N}]/u.exec(app.title)?.[0]?.toUpperCase() ?? '?'

const Logo = lazy(async () => {
  const paths: Readonly<Record<string, string>> = await import('virtual:app-icons').then(
    (module) => module.default,
    () => ({}),
  )
  return {
    default: ({ app }: Props) => {
      const path = paths[app.icon ?? '']
      return path ? (
        <svg viewBox="0 0 24 24" aria-hidden="true">
          <path d={path} />
        </svg>
      ) : (
        <Letter app={app} />
      )
    },
  }
})

/** The bundled logo of a well-known app, or the first letter of its name. */
export const AppIcon = ({ app }: Props) => (
  <span className="app-icon" aria-hidden="true">
    <Suspense fallback={<Letter app={app} />}>
      {app.icon ? <Logo app={app} /> : <Letter app={app} />}
    </Suspense>
  </span>
)
