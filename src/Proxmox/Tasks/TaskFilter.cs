namespace Jarvis.Proxmox;

/// <summary>A filter for a node's task list.</summary>
public sealed record TaskFilter
{
    public int Limit { get; init; } = 50;

    /// <summary>Whether to include running tasks, which Proxmox omits by default.</summary>
    public bool IncludeRunning { get; init; } = true;

    public bool ErrorsOnly { get; init; }

    public int? VmId { get; init; }

    /// <summary>The task type, such as <c>vzdump</c>.</summary>
    public string? Type { get; init; }

    public DateTimeOffset? Since { get; init; }

    public DateTimeOffset? Until { get; init; }
}
