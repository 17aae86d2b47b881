namespace Jarvis.Proxmox.Wire;

/// <summary>A container template that a node can download, from <c>/nodes/{node}/aplinfo</c>.</summary>
public sealed record ApplianceTemplate
{
    /// <summary>The file name, which also identifies the template in a download request.</summary>
    public required string Template { get; init; }

    public string? Package { get; init; }

    public string? Version { get; init; }

    /// <summary>system, mail or turnkeylinux.</summary>
    public string? Section { get; init; }

    public string? Headline { get; init; }
}
