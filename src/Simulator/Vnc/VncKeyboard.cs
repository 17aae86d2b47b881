namespace Jarvis.Simulator.Vnc;

/// <summary>Translates X11 key symbols into terminal input.</summary>
internal sealed class VncKeyboard
{
    private const uint Backspace = 0xff08;
    private const uint Return = 0xff0d;
    private const uint KeypadEnter = 0xff8d;
    private const uint LeftControl = 0xffe3;
    private const uint RightControl = 0xffe4;
    private const uint Delete = 0xffff;
    private bool isControlDown;

    /// <summary>Returns the input that the key event produces, which is empty for most special keys.</summary>
    public string Translate(uint keysym, bool isDown)
    {
        if (keysym is LeftControl or RightControl)
        {
            isControlDown = isDown;
        }

        return keysym switch
        {
            _ when !isDown => "",
            Return or KeypadEnter => "\r",
            Backspace => "\b",
            // Ctrl-Alt-Del discards the line and logs out. A restart would change the cluster without an API call.
            Delete when isControlDown => "\u0003\u0004",
            >= 'a' and <= 'z' when isControlDown => ((char)(keysym - 'a' + 1)).ToString(),
            >= ' ' and <= '~' => ((char)keysym).ToString(),
            _ => "",
        };
    }
}
