using System.Net;

namespace Jarvis.Simulator.Frigate;

/// <summary>Settings of the simulated Frigate.</summary>
public sealed record FrigateHostOptions
{
    /// <summary>The version whose response formats are used: 0.13, 0.14, 0.15, 0.16 or 0.17.</summary>
    public string Version { get; init; } = "0.17";

    public IPEndPoint Listen { get; init; } = new(IPAddress.Loopback, 0);

    /// <summary>The user name to accept. Null disables authentication, as on Frigate's internal port.</summary>
    public string? User { get; init; }

    public string? Password { get; init; }

    /// <summary>The account has the role viewer instead of admin. From 0.17 a viewer may not list the faces.</summary>
    public bool IsViewer { get; init; }

    public int Seed { get; init; } = 1;

    /// <summary>Disables the generated visitors, so that only explicitly added objects appear.</summary>
    public bool DisableGeneratedVisitors { get; init; }
}
