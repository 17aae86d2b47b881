using Jarvis.Integrations.Hosts;

namespace Jarvis.Maintenance.Updates;

/// <summary>One thing to update in one guest: its packages, a Compose project or its community script.</summary>
internal interface IUpdatePart
{
    /// <summary>The progress message of <see cref="ApplyAsync"/>.</summary>
    string Progress { get; }

    /// <summary>Runs before the snapshot, so it changes nothing that a rollback would have to undo.</summary>
    /// <returns>Whether there is something to install.</returns>
    Task<bool> PrepareAsync(CancellationToken cancellationToken);

    /// <summary>Installs the update, and adds it to <see cref="GuestUpdateJob.Changes"/>.</summary>
    /// <returns>The error, or null on success.</returns>
    /// <exception cref="ShellFailedException">The update did not start.</exception>
    /// <exception cref="Safety.OutcomeUnknownException">The update may still be running.</exception>
    Task<string?> ApplyAsync(CancellationToken cancellationToken);
}

/// <summary>An upgrade of packages, which takes effect with a reboot or a restart of services.</summary>
internal interface IPackageUpdate : IUpdatePart
{
    /// <summary>Returns null if the guest does not answer.</summary>
    Task<bool?> NeedsRebootAsync(CancellationToken cancellationToken);
}
