namespace Jarvis.Platform.Core;

/// <summary>
/// How the server connects to other programs and measures their timeouts. Tests replace the network and the clock here.
/// </summary>
internal sealed class OutboundTransport
{
    public static OutboundTransport Default { get; } = new();

    /// <summary>Real time, because other programs do not follow an accelerated demo clock.</summary>
    public TimeProvider TimeoutClock { get; init; } = TimeProvider.System;

    /// <summary>The shortest timeout that a library or a host gets which takes no clock.</summary>
    public TimeSpan MinRealTimeout { get; init; }

    /// <summary>Called for each HTTP handler before its first request.</summary>
    public Action<SocketsHttpHandler>? ConfigureHandler { get; init; }

    public SocketsHttpHandler Configure(SocketsHttpHandler handler)
    {
        ConfigureHandler?.Invoke(handler);
        return handler;
    }

    public TimeSpan GetRealTimeout(TimeSpan duration) => duration > MinRealTimeout ? duration : MinRealTimeout;

    public TimeoutSource StartTimeout(TimeSpan duration, CancellationToken cancellationToken) =>
        new(duration, TimeoutClock, cancellationToken);
}
