import { type ComponentType, createElement, lazy, type ReactNode, useState } from 'react'

export interface PreloadableComponent<P> {
  (props: P): ReactNode
  readonly preload: () => Promise<unknown>
}

interface LazyModule {
  /** Null until the module has loaded. */
  loaded: ComponentType<object> | null
  readonly suspending: ComponentType<object>
}

/** Keeps its first choice of component, because switching would reset the state. */
function Loader({ module, props }: { module: LazyModule; props: object }) {
  const [component] = useState(() => module.loaded ?? module.suspending)
  return createElement(component, props)
}

/** Like `lazy`, but a preloaded component renders at once, without a frame of the Suspense fallback. */
export function lazyWithPreload<P extends object>(
  load: () => Promise<{ default: ComponentType<P> }>,
): PreloadableComponent<P> {
  const preload = async () => {
    const { default: component } = (await load()) as { default: ComponentType<object> }
    module.loaded = component
    return { default: component }
  }
  const module: LazyModule = { loaded: null, suspending: lazy(preload) }
  return Object.assign((props: P) => createElement(Loader, { module, props }), { preload })
}
