namespace Jarvis.Safety;

/// <summary>Reads the kill switch from the store, unless it is forced on in memory.</summary>
internal sealed class KillSwitchState(SafetyStore store)
{
    private volatile bool _forcedOn;

    /// <summary>Keeps the kill switch on in memory when it could not be saved.</summary>
    public bool ForcedOn
    {
        get => _forcedOn;
        set => _forcedOn = value;
    }

    public KillState Read() => ForcedOn ? KillState.Unreadable : store.ReadKillState();

    public KillState Read(SafetyTransaction transaction) =>
        ForcedOn ? KillState.Unreadable : transaction.Settings.GetKillState();
}
