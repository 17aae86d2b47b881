namespace Jarvis.Proxmox;

/// <summary>
/// Lets the checks of one plan share their reads of the current state. A shared response was requested after the scope
/// began and after the client's last write. The scope flows into the tasks that its code starts, until it is disposed.
/// </summary>
public sealed class ReadScope : IDisposable
{
    private static readonly AsyncLocal<ReadScope?> Ambient = new();

    private volatile bool hasEnded;

    private ReadScope() { }

    internal static ReadScope? Current => Ambient.Value is { hasEnded: false } scope ? scope : null;

    /// <summary>Returns null inside another scope, which then continues.</summary>
    public static ReadScope? Begin() => Current is null ? Ambient.Value = new() : null;

    public void Dispose() => hasEnded = true;
}
