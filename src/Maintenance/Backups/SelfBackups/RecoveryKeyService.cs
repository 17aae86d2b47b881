using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Shows the recovery key, and records that an administrator has stored it.</summary>
internal sealed class RecoveryKeyService(DataFolder folder, PlainBackupWorker plainBackups, EventLog events)
{
    public RecoveryKeyStatus GetStatus()
    {
        var key = RecoveryKey.Find(folder);
        var isStored = key?.IsConfirmed(folder) is true;
        return new(key?.Id, isStored, NeedsReminder: !isStored && key is not null);
    }

    /// <summary>Creates the key, so that administrators are reminded of it before the first backup.</summary>
    public void StartReminder()
    {
        try
        {
            _ = RecoveryKey.LoadOrCreate(folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The first backup tries again, and reports the cause.
        }
    }

    /// <exception cref="IOException">The key is damaged, or cannot be created.</exception>
    public RecoveryKeyView Reveal(string actor)
    {
        var key = RecoveryKey.LoadOrCreate(folder);
        events.PostUserEvent("recovery-key.shown", Severity.Info, actor, $"{actor} viewed the recovery key.");
        return new(key.Id, key.Text);
    }

    /// <exception cref="IOException">The confirmation cannot be saved.</exception>
    public Result<RecoveryKeyStatus, ApiError> Confirm(string id, string actor)
    {
        var key = RecoveryKey.Find(folder);
        if (key?.Id != id)
        {
            return ApiError.Conflict(
                "RECOVERY_KEY_CHANGED",
                "This is not the current recovery key. Reload the page, and store the key that it shows."
            );
        }

        key.Confirm(folder);
        plainBackups.OnKeyConfirmed();
        events.PostUserEvent("recovery-key.stored", Severity.Info, actor, $"{actor} stored the recovery key.");
        return GetStatus();
    }
}
