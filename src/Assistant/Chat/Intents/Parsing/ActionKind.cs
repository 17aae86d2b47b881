namespace Jarvis.Assistant.Chat;

/// <summary>
/// An action that a user can request. The lowercase member names are used in replies and in the section names of
/// lexicon.txt.
/// </summary>
internal enum ActionKind
{
    Start,
    Shutdown,
    Stop,
    Restart,
    Suspend,
    Resume,
    Snapshot,
    Rollback,
    DeleteSnapshot,
    Backup,
    Migrate,
    Clone,
    Resize,
    Change,
    Rename,
    Evacuate,
    Unlock,
    Destroy,
    Restore,
    Create,
    Remember,
    Forget,
}
