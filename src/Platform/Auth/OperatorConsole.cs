namespace Jarvis.Platform.Auth;

/// <summary>
/// The server's terminal or service journal. One-time secrets are printed only here, because a logger would copy them
/// to files and log collectors.
/// </summary>
public sealed class OperatorConsole(TextWriter output)
{
    private readonly Lock _lock = new();

    public void WriteLine(string text)
    {
        lock (_lock)
        {
            output.WriteLine(text);
            output.Flush();
        }
    }
}
