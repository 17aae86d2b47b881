using System.Net;

namespace Jarvis.Simulator.HomeAssistant;

/// <summary>Settings of the simulated Home Assistant.</summary>
public sealed record HomeAssistantOptions
{
    public int Seed { get; init; } = 1;

    /// <summary>The number of meter sensors to add to the default entities.</summary>
    public int Sensors { get; init; }

    public IPEndPoint Listen { get; init; } = new(IPAddress.Loopback, 0);

    /// <summary>The long-lived access token to accept. If null, one is generated at startup.</summary>
    public string? Token { get; init; }

    /// <summary>Sends queued messages as one JSON array, as the 2022 releases did by default.</summary>
    public bool BatchMessages { get; init; }
}
