import { useEffect, useState } from 'react'

/** Whether an element has come near the viewport, and the ref for that element. */
export function useWasVisible(): readonly [boolean, (element: Element | null) => void] {
  const [element, setElement] = useState<Element | null>(null)
  const [wasVisible, setWasVisible] = useState(false)
  useEffect(() => {
    if (wasVisible || !element) {
      return
    }
    const observer = new IntersectionObserver(
      (entries) => setWasVisible((current) => current || entries.some((entry) => entry.isIntersecting)),
      { rootMargin: '200px' },
    )
    observer.observe(element)
    return () => observer.disconnect()
  }, [element, wasVisible])
  return [wasVisible, setElement]
}
