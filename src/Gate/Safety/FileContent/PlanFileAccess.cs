namespace Jarvis.Safety;

/// <summary>
/// Whether the plan that is being built may depend on the content of files. Even its errors would let a caller without
/// consent test guesses of that content. The value flows into the tasks that planning starts.
/// </summary>
public sealed class PlanFileAccess : IDisposable
{
    private static readonly AsyncLocal<PlanFileAccess?> Current = new();

    private readonly PlanFileAccess? _previous = Current.Value;
    private readonly Lazy<FileRecipient?> _withoutConsent;

    /// <summary>Applies to the current code until it is disposed.</summary>
    /// <param name="findMissingConsent">Returns the recipient of the plan that lacks consent, or null.</param>
    internal PlanFileAccess(Func<FileRecipient?> findMissingConsent)
    {
        _withoutConsent = new(findMissingConsent);
        Current.Value = this;
    }

    /// <summary>The recipient for which a plan has left files unread, or null.</summary>
    internal FileRecipient? WithheldFrom => _withoutConsent.IsValueCreated ? _withoutConsent.Value : null;

    /// <summary>
    /// A plan calls this before it reads a file. If it returns false, the plan must describe the files from the
    /// arguments. Such a plan never runs: the gate plans the call again for its approver.
    /// </summary>
    public static bool Request() => Current.Value?._withoutConsent.Value is null;

    public void Dispose() => Current.Value = _previous;
}
