const createNativeElement = (name: string): HTMLElement =>
  Document.prototype.createElement.call(document, name)

/** The content security policy blocks xterm's style elements, but allows constructed style sheets. */
function styleElement(): HTMLElement {
  const element = createNativeElement('span')
  const sheet = new CSSStyleSheet()
  element.hidden = true
  document.adoptedStyleSheets.push(sheet)
  Object.defineProperty(element, 'textContent', { set: (css: string) => sheet.replaceSync(css) })
  element.remove = () => {
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((adopted) => adopted !== sheet)
    Element.prototype.remove.call(element)
  }
  return element
}

function spanElement(): HTMLElement {
  const element = createNativeElement('span')
  element.setAttribute = (name, value) => {
    if (name === 'style') {
      element.style.cssText = value
    } else {
      Element.prototype.setAttribute.call(element, name, value)
    }
  }
  return element
}

function createElement(name: string): HTMLElement {
  if (name === 'style') {
    return styleElement()
  }
  return name === 'span' ? spanElement() : createNativeElement(name)
}

/** A document whose elements comply with the content security policy. */
export const documentForXterm: Document = new Proxy(document, {
  get: (target, name) => {
    if (name === 'createElement') {
      return createElement
    }
    const value: unknown = Reflect.get(target, name, target)
    return typeof value === 'function' ? value.bind(target) : value
  },
  set: (target, name, value) => Reflect.set(target, name, value, target),
})

/** Wraps xterm's setup, which creates one style element on the real document. */
export function withCspSafeStyles(action: () => void): void {
  Object.defineProperty(document, 'createElement', { value: createElement, configurable: true })
  try {
    action()
  } finally {
    Reflect.deleteProperty(document, 'createElement')
  }
}

/** xterm's DOM renderer creates the spans of each line on the real document, so this override is permanent. */
export function enableCspSafeSpans(): void {
  const value = (name: string) => (name === 'span' ? spanElement() : createNativeElement(name))
  Object.defineProperty(document, 'createElement', { value, configurable: true })
}
