namespace Jarvis.Safety;

/// <summary>
/// The scope of the caller that the current code runs for. The host filters its cluster state by it, so code that
/// reads that state needs no checks of its own. It flows into tasks that the code starts.
/// </summary>
public static class AmbientScope
{
    private static readonly AsyncLocal<AccessScope?> Value = new();

    /// <summary>Null for an unrestricted caller and for background work.</summary>
    public static AccessScope? Current => Value.Value;

    /// <summary>Replaces the current scope until the result is disposed.</summary>
    public static IDisposable Enter(AccessScope? scope)
    {
        var restorer = new Restorer(Value.Value);
        Value.Value = scope;
        return restorer;
    }

    private sealed class Restorer(AccessScope? previous) : IDisposable
    {
        public void Dispose() => Value.Value = previous;
    }
}
