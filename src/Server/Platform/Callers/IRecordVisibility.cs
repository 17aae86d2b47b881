namespace Jarvis.Server.Platform.Callers;

/// <summary>Applies the current caller's scope to events, alerts, incidents and findings.</summary>
public interface IRecordVisibility
{
    /// <summary>Whether the caller can see the records of a target. Null stands for the whole cluster.</summary>
    bool CanSee(string cluster, string? target);
}
