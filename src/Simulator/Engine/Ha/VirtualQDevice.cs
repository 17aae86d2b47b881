namespace Jarvis.Simulator.Engine;

/// <summary>An external vote server for corosync.</summary>
internal sealed record VirtualQDevice(bool Connected, string Algorithm, int Votes);
