import { lazy, Suspense } from 'react'
import { useToolRunStore } from '../../features/actions/store.ts'

const DialogSwitch = lazy(() => import('./DialogSwitch.tsx'))

/** Shows the open action dialog, confirmation or approval. Mounted once; the dialogs load on first use. */
export default function ActionHost() {
  const dialog = useToolRunStore((state) => state.dialog)
  return (
    dialog && (
      <Suspense>
        <DialogSwitch dialog={dialog} />
      </Suspense>
    )
  )
}
