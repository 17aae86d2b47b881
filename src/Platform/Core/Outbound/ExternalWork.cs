using System.Diagnostics;

namespace Jarvis.Platform.Core;

/// <summary>
/// Marks a wait for another program or a dedicated thread. A stepped test clock stands still until the wait ends.
/// Without a listener, it costs nothing.
/// </summary>
internal static class ExternalWork
{
    /// <summary>Does not start with "Jarvis.", so that telemetry does not export it.</summary>
    public const string SourceName = "Internal.Jarvis.ExternalWork";

    private static readonly ActivitySource Source = new(SourceName);

    public static IDisposable? Begin() => Source.StartActivity(nameof(ExternalWork));

    /// <summary>Interrupts the enclosing wait for something that may need the clock, such as a download that retries.</summary>
    public static IDisposable? Suspend() => Source.StartActivity(nameof(Suspend));
}
