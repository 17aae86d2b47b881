namespace Jarvis.Simulator.Engine;

/// <summary>The firewall configuration of the cluster, a node or a guest. It filters no traffic.</summary>
internal sealed class VirtualFirewall
{
    public ConfigSection Options { get; } = [];
    public ConfigList Rules { get; } = [];
    public ConfigList Aliases { get; } = [];
    public ConfigList IpSets { get; } = [];
    public ConfigList Groups { get; } = [];
}
