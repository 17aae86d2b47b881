/** The part of noVNC's API that the console uses. The package has no type declarations. */
declare module '@novnc/novnc' {
  export default class RFB extends EventTarget {
    constructor(target: HTMLElement, channel: WebSocket)
    scaleViewport: boolean
    background: string
    disconnect(): void
    focus(): void
    sendCtrlAltDel(): void
    /** Without `down`, presses and releases the key. */
    sendKey(keysym: number, code: string | null, down?: boolean): void
  }
}
