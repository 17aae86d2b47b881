namespace Jarvis.Platform.Core;

/// <summary>
/// Tells whether the current code runs on the server's own initiative, and so yields to users. Every <see cref="Worker"/>
/// starts as background work. A change applies to the calling async method and to what it calls.
/// </summary>
internal static class BackgroundWork
{
    private static readonly AsyncLocal<bool> Current = new();

    public static bool IsActive => Current.Value;

    public static void Enter() => Current.Value = true;

    /// <summary>Call it before a worker runs an action, or a request of a user.</summary>
    public static void Leave() => Current.Value = false;
}
