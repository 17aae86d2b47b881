import { usePathname } from '../lib/routing/navigation.ts'

/** The decorative background. The guest table covers it, and without a GPU it would slow down scrolling there. */
export function Backdrop() {
  const isCovered = usePathname(({ path }) => path.endsWith('/guests'))
  return <div className="backdrop" hidden={isCovered} />
}
