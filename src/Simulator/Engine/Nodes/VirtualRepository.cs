namespace Jarvis.Simulator.Engine;

/// <summary>One of Proxmox's standard package repositories, in a source file of its own.</summary>
/// <param name="Handle">Such as <c>enterprise</c> or <c>ceph-squid-no-subscription</c>.</param>
/// <param name="IsEnabled">False for an entry that is commented out.</param>
internal sealed record VirtualRepository(string Handle, bool IsEnabled)
{
    private const string CephPrefix = "ceph-squid-";
    private static readonly string[] Channels = ["enterprise", "no-subscription", "test"];

    public static IReadOnlyList<string> Handles { get; } = [.. Channels, .. Channels.Select(name => CephPrefix + name)];

    public bool IsEnterprise => Handle.EndsWith("enterprise", StringComparison.Ordinal);

    public string Path => $"/etc/apt/sources.list.d/{(IsCeph ? Handle : Component)}.sources";

    public string Uri =>
        $"{(IsEnterprise ? "https://enterprise" : "http://download")}.proxmox.com/debian/{(IsCeph ? "ceph-squid" : "pve")}";

    public string Component => IsCeph ? Handle[CephPrefix.Length..] : $"pve-{Handle}";

    private bool IsCeph => Handle.StartsWith(CephPrefix, StringComparison.Ordinal);

    /// <summary>The repositories of a new installation.</summary>
    public static List<VirtualRepository> CreateStock() =>
        [new("enterprise", true), new($"{CephPrefix}enterprise", true)];
}
