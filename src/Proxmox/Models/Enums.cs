namespace Jarvis.Proxmox;

public enum ApiGuestType
{
    Qemu,
    Lxc,
}

/// <summary>The time frame of RRD data. <see cref="Decade"/> is only available for nodes on Proxmox VE 9.</summary>
public enum RrdSpan
{
    Hour,
    Day,
    Week,
    Month,
    Year,
    Decade,
}

/// <summary>The RRD consolidation function, which aggregates the samples of one step.</summary>
public enum RrdFold
{
    Average,
    Maximum,
}
