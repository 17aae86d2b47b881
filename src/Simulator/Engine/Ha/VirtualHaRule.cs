namespace Jarvis.Simulator.Engine;

/// <summary>An HA rule: node affinity if it has <c>Nodes</c>, otherwise resource affinity.</summary>
internal sealed record VirtualHaRule(string Id, IReadOnlyList<string> Resources)
{
    public string? Nodes { get; init; }
    public bool Strict { get; init; }

    /// <summary>positive or negative.</summary>
    public string? Affinity { get; init; }
    public bool Disabled { get; init; }
    public string Type => Nodes is null ? "resource-affinity" : "node-affinity";
}
