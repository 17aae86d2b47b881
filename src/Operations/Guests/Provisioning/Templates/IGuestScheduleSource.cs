namespace Jarvis.Operations.Guests;

/// <summary>Finds the schedules that act on one guest.</summary>
internal interface IGuestScheduleSource
{
    /// <summary>Returns the distinct titles of the actions that are scheduled for the guest alone.</summary>
    Task<IReadOnlyList<string>> GetActionTitlesAsync(string cluster, int vmid, CancellationToken cancellationToken);
}
