using System.ComponentModel.DataAnnotations;

namespace Jarvis.Platform.Core;

/// <summary>Limits of the live connections (<c>Hubs:…</c>).</summary>
public sealed class HubsOptions
{
    /// <summary>Maximum number of live connections in total.</summary>
    [Range(1, 100_000)]
    public int MaxConnections { get; set; } = 2_000;

    /// <summary>Maximum number of live connections per signed-in session.</summary>
    [Range(1, 100_000)]
    public int MaxConnectionsPerSession { get; set; } = 600;
}
