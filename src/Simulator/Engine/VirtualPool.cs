namespace Jarvis.Simulator.Engine;

internal sealed class VirtualPool
{
    public required string Id { get; init; }
    public string Comment { get; set; } = "";
    public SortedSet<string> Storages { get; } = new(StringComparer.Ordinal);
}
