namespace Jarvis.Safety;

/// <summary>
/// The scope of the caller that the current code runs for. The host filters its cluster state by it, so code that
/// reads that state needs no checks of its own. It flows into tasks that the code starts.
/// </summary>
public static class AmbientScope
{
    private static readonly AsyncLocal<Entry?> Value = new();

    /// <summary>Null for an unrestricted caller and for Jarvis itself.</summary>
    /// <exception cref="InvalidOperationException">No entry point has entered a scope.</exception>
    public static AccessScope? Current =>
        Value.Value is { } entry
            ? entry.Scope
            : throw new InvalidOperationException(
                "The caller's scope is unknown. Call AmbientScope.Enter where this work starts."
            );

    /// <summary>Whether an entry point has stated for whom the current code runs.</summary>
    public static bool IsEntered => Value.Value is not null;

    /// <summary>Replaces the current scope until the result is disposed. Null is unrestricted.</summary>
    public static IDisposable Enter(AccessScope? scope) => Replace(new(scope));

    /// <summary>Leaves the current scope until the result is disposed, for code that has no known caller.</summary>
    public static IDisposable Leave() => Replace(null);

    private static Restorer Replace(Entry? entry)
    {
        var restorer = new Restorer(Value.Value);
        Value.Value = entry;
        return restorer;
    }

    private sealed record Entry(AccessScope? Scope);

    private sealed class Restorer(Entry? previous) : IDisposable
    {
        public void Dispose() => Value.Value = previous;
    }
}
