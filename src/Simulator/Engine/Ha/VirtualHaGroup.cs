namespace Jarvis.Simulator.Engine;

/// <summary>An HA group, as used before version 9. <c>Nodes</c> is a list such as <c>pve1:2,pve2</c>.</summary>
internal sealed record VirtualHaGroup(string Id, string Nodes, bool Restricted = false, bool NoFailback = false);
