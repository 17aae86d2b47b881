const listeners = new Set<(cluster: string) => void>()

/** Subscribes to the removal of a cluster. Returns a function that unsubscribes. */
export function onClusterRemoved(listener: (cluster: string) => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

/** Reports that the data cached under this key is obsolete. A different cluster can reuse the key. */
export function notifyClusterRemoved(cluster: string): void {
  for (const listener of listeners) {
    listener(cluster)
  }
}
