using System.Text.Json.Serialization;
using Jarvis.Platform.Connections;

namespace Jarvis.Maintenance.Power;

/// <summary>A UPS on a NUT server, and the nodes that it powers.</summary>
/// <param name="Key">A unique ID that is never reused.</param>
/// <param name="Name">The display name.</param>
/// <param name="Host">The host name or IP address of the NUT server.</param>
/// <param name="Port">The TCP port of the NUT server.</param>
/// <param name="UpsName">The name of the UPS in NUT's <c>ups.conf</c>.</param>
/// <param name="Cluster">The key of the cluster that the UPS powers, or null.</param>
/// <param name="Nodes">The nodes that the UPS powers. Empty means all nodes of the cluster.</param>
public sealed record UpsConnection(
    string Key,
    string Name,
    string Host,
    int Port,
    string UpsName,
    string? Cluster,
    IReadOnlyList<string> Nodes
)
{
    internal const string DemoKey = "demo";

    internal static readonly ConnectionKind<UpsConnection> Kind = new(
        new("ups", UpsJson.Default.UpsConnection) { Id = ups => ups.Key },
        "Settings → UPS"
    );

    /// <summary>The version for <c>If-Match</c>. Set only in responses.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Version { get; init; }

    internal bool IsDemo => Key == DemoKey;

    internal bool IsSameDevice(UpsConnection other) =>
        Port == other.Port
        && Host.Equals(other.Host, StringComparison.OrdinalIgnoreCase)
        && UpsName.Equals(other.UpsName, StringComparison.OrdinalIgnoreCase);
}
