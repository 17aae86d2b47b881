namespace Jarvis.Maintenance.Power;

/// <summary>The current status of every UPS, from memory.</summary>
internal interface IUpsStatusSource
{
    /// <summary>Raised after every poll, and when a UPS is added, changed or removed. Handlers must not block.</summary>
    event Action<UpsChange>? Changed;

    IReadOnlyList<UpsStatus> All { get; }

    /// <summary>Returns null if there is no such UPS, or before <see cref="LoadAsync"/> has completed.</summary>
    UpsStatus? Find(string key);

    /// <exception cref="System.Data.Common.DbException">The connections cannot be read.</exception>
    Task LoadAsync(CancellationToken cancellationToken);
}

/// <param name="Previous">Null if the UPS was added.</param>
/// <param name="Current">Null if the UPS was removed.</param>
internal sealed record UpsChange(UpsStatus? Previous, UpsStatus? Current)
{
    /// <summary>Whether more than a reading has changed.</summary>
    public bool HasStateChanged =>
        (Previous?.State, Previous?.LowBattery, Previous?.ForcedShutdown)
        != (Current?.State, Current?.LowBattery, Current?.ForcedShutdown);
}
