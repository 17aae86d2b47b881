namespace Jarvis.Simulator.Engine;

/// <summary>The cluster's state as canonical JSON, without metrics or timestamps, and its SHA-256 hash.</summary>
internal sealed record CanonicalClusterState(string Json, string Hash);
