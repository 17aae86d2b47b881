namespace Jarvis.Simulator.Engine;

/// <summary>One row of rrddata with Proxmox's column names. It has no values if nothing was recorded.</summary>
internal sealed record RrdRow(long Time, IReadOnlyList<KeyValuePair<string, double>> Values);
