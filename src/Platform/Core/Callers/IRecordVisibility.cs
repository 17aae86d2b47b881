namespace Jarvis.Platform.Core;

/// <summary>Applies the current caller's scope to events, alerts, incidents and recommendations.</summary>
public interface IRecordVisibility
{
    /// <summary>Whether the caller can see the records of a target. Null stands for the whole cluster.</summary>
    /// <remarks>A record from before a guest got its VMID is that of another guest.</remarks>
    bool CanSee(string cluster, string? target, DateTimeOffset? at);

    /// <summary>Returns when the records of a guest begin, if an earlier guest had its VMID.</summary>
    DateTimeOffset? GetStart(string? cluster, string? target);
}
